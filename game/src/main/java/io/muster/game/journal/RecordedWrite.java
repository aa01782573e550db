package io.muster.game.journal;

import io.muster.codecs.ChangeKind;
import io.muster.codecs.GameWroteDecoder;
import io.muster.codecs.GameWroteEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.game.Change;
import io.muster.game.WriteOutcome;
import io.muster.game.runner.GameWrite;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;

/**
 * A write as the journal has it, which is enough to compare it. A replay computes the documents again, so the journal
 * has only their first bytes and a checksum.
 *
 * @param code  NONE, or the reason for which the runner refused the write.
 * @param parts none if the write was refused, because they may exceed every limit.
 */
record RecordedWrite(long number, long accountId, RefusalCode code, List<Part> parts)
{
    /** Maximum number of recorded bytes of a document. */
    static final int HEAD_BYTES_MAX = 256;

    /** @param contents of the whole document or reason. */
    record Part(ChangeKind kind, long collection, String name, long expectedVersion, long delta, Contents contents)
    {
        @Override
        public String toString()
        {
            if (kind == ChangeKind.ADD)
            {
                return (delta > 0 ? "grant " : "spend ") + Math.abs(delta) + " " + name +
                    " (" + contents.head.getStringWithoutLengthUtf8(0, contents.head.capacity()) + ")";
            }
            final String document = Keyword.text(collection) + "/" + name +
                (expectedVersion == Change.ANY_VERSION ? "" : " if version " + expectedVersion);
            return kind != ChangeKind.PUT ? (kind == ChangeKind.CHECK ? "require " : "delete ") + document :
                String.format(Locale.ROOT,
                "store %s (%d bytes, checksum %08x)", document, contents.length, contents.checksum);
        }
    }

    record Contents(int length, int checksum, DirectBuffer head)
    {
        static Contents of(final DirectBuffer whole)
        {
            final byte[] bytes = new byte[whole.capacity()];
            whole.getBytes(0, bytes);
            final CRC32C checksum = new CRC32C();
            checksum.update(bytes);
            return new Contents(bytes.length, (int)checksum.getValue(),
                new UnsafeBuffer(bytes, 0, Math.min(bytes.length, HEAD_BYTES_MAX)));
        }
    }

    static RecordedWrite of(final GameWrite write, final WriteOutcome.Cause cause)
    {
        final List<Change> changes = cause == WriteOutcome.Cause.NONE ? write.changes() : List.of();
        return new RecordedWrite(write.number(), write.accountId(), MessageConverter.code(cause), changes.stream()
            .map((it) -> new Part(MessageConverter.kindOf(it), MessageConverter.collectionOf(it), it.name(),
                it.expectedVersion(), it.delta(), Contents.of(it.contents())))
            .toList());
    }

    static RecordedWrite of(final GameWroteDecoder message)
    {
        final List<Part> parts = new ArrayList<>();
        for (final GameWroteDecoder.ChangesDecoder it : message.changes())
        {
            final String name = it.name();
            final byte[] head = new byte[it.headLength()];
            it.getHead(head, 0, head.length);
            parts.add(new Part(it.kind(), it.collection(), name, it.expectedVersion(), it.delta(),
                new Contents(it.contentsBytes(), it.checksum(), new UnsafeBuffer(head))));
        }
        return new RecordedWrite(message.number(), message.accountId(), message.code(), parts);
    }

    /** Returns the length of the GameWrote without its header. */
    int encodedLength()
    {
        return GameWroteEncoder.BLOCK_LENGTH + GameWroteEncoder.ChangesEncoder.sbeHeaderSize() +
            parts.stream().mapToInt((it) -> GameWroteEncoder.ChangesEncoder.sbeBlockLength() +
            GameWroteEncoder.ChangesEncoder.nameHeaderLength() + it.name.getBytes(StandardCharsets.UTF_8).length +
            GameWroteEncoder.ChangesEncoder.headHeaderLength() + it.contents.head.capacity()).sum();
    }

    /** Writes all fields that follow the tick. */
    void encode(final GameWroteEncoder message)
    {
        final GameWroteEncoder.ChangesEncoder changes =
            message.number(number).accountId(accountId).code(code).changesCount(parts.size());
        parts.forEach((it) -> changes.next()
            .collection(it.collection).expectedVersion(it.expectedVersion).delta(it.delta)
            .contentsBytes(it.contents.length).checksum(it.contents.checksum).kind(it.kind)
            .name(it.name).putHead(it.contents.head, 0, it.contents.head.capacity()));
    }

    @Override
    public String toString()
    {
        return "write " + number + " for " + (accountId == 0 ? "a visitor" : "account " + accountId) + ": " +
            (code == RefusalCode.NONE ? parts.stream().map(Part::toString).collect(Collectors.joining(", ")) :
            "refused with " + code);
    }
}
