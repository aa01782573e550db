package io.muster.game.journal;

import io.muster.codecs.GameAcceptedMemberEncoder;
import io.muster.codecs.GameDeclinedEncoder;
import io.muster.codecs.GameEndedEncoder;
import io.muster.codecs.GameRankedEncoder;
import io.muster.codecs.GameRecordedEncoder;
import io.muster.codecs.GameReleasedEncoder;
import io.muster.codecs.GameSaidEncoder;
import io.muster.codecs.GameScoredEncoder;
import io.muster.codecs.GameSentGroupEncoder;
import io.muster.codecs.GameStateSentEncoder;
import io.muster.codecs.GameThrewEncoder;
import io.muster.codecs.GameTransferredEncoder;
import io.muster.codecs.GameWroteEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.game.Destination;
import io.muster.game.GameEvent;
import io.muster.game.WriteOutcome;
import io.muster.game.runner.GameWrite;
import io.muster.node.capture.CaptureRing;
import org.agrona.DirectBuffer;
import org.agrona.collections.ArrayUtil;

import java.nio.charset.StandardCharsets;

/** Writes the actions of all games of one worker to the journal. Seat -1 stands for all seats. */
final class JournalOutputWriter
{
    private static final int EXCEPTION_BYTES_MAX = 256;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GameSaidEncoder output = new GameSaidEncoder();
    private final GameStateSentEncoder stateSent = new GameStateSentEncoder();
    private final GameScoredEncoder scored = new GameScoredEncoder();
    private final GameWroteEncoder wrote = new GameWroteEncoder();
    private final GameReleasedEncoder released = new GameReleasedEncoder();
    private final GameTransferredEncoder transferred = new GameTransferredEncoder();
    private final GameDeclinedEncoder declined = new GameDeclinedEncoder();
    private final GameRankedEncoder ranked = new GameRankedEncoder();
    private final GameRecordedEncoder eventRecorded = new GameRecordedEncoder();
    private final GameEndedEncoder ended = new GameEndedEncoder();
    private final GameThrewEncoder threw = new GameThrewEncoder();
    private final CaptureRing capture;

    JournalOutputWriter(final CaptureRing capture)
    {
        this.capture = capture;
    }

    void eventSent(final JournalCursor cursor, final int seat, final DirectBuffer payload, final int offset,
        final int length)
    {
        final int index = cursor.claim(
            capture, GameSaidEncoder.BLOCK_LENGTH + GameSaidEncoder.payloadHeaderLength() + length);
        if (index > 0)
        {
            output.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .seat((short)seat)
                .putPayload(payload, offset, length);
            capture.commit();
        }
    }

    /** @param cursor has the key of the state. */
    void stateSent(
        final JournalCursor cursor, final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final int index = cursor.claim(
            capture, GameStateSentEncoder.BLOCK_LENGTH + GameStateSentEncoder.payloadHeaderLength() + length);
        if (index > 0)
        {
            stateSent.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .seat((short)seat).key((short)cursor.key)
                .putPayload(payload, offset, length);
            capture.commit();
        }
    }

    void wrote(final JournalCursor cursor, final GameWrite write, final WriteOutcome.Cause cause)
    {
        // Without a capture the step only counts, and the documents need no checksum.
        final RecordedWrite recorded = capture.isEnabled() ? RecordedWrite.of(write, cause) : null;
        final int index = cursor.claim(capture, recorded == null ? 0 : recorded.encodedLength());
        if (index > 0 && recorded != null)
        {
            recorded.encode(wrote.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick));
            capture.commit();
        }
    }

    void scored(
        final JournalCursor cursor, final long board, final long accountId, final long value, final int subValue)
    {
        final int index = cursor.claim(capture, GameScoredEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            scored.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .board(board).accountId(accountId).value(value).subValue(subValue);
            capture.commit();
        }
    }

    void released(final JournalCursor cursor, final int seat, final String text)
    {
        final byte[] bytes = utf8(text);
        final int index = cursor.claim(
            capture, GameReleasedEncoder.BLOCK_LENGTH + GameReleasedEncoder.textHeaderLength() + bytes.length);
        if (index > 0)
        {
            released.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .seat((short)seat)
                .putText(bytes, 0, bytes.length);
            capture.commit();
        }
    }

    void transferred(
        final JournalCursor cursor, final int seat, final Destination destination, final DirectBuffer state)
    {
        final int index = cursor.claim(capture,
            GameTransferredEncoder.BLOCK_LENGTH + GameTransferredEncoder.stateHeaderLength() + state.capacity());
        if (index > 0)
        {
            transferred.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).seat((short)seat)
                .toArea(MessageConverter.keywordOf(destination.area())).toInstanceId(destination.instanceId())
                .putState(state, 0, state.capacity());
            capture.commit();
        }
    }

    void groupSent(final JournalCursor cursor, final String request)
    {
        final byte[] bytes = utf8(request);
        final int index = cursor.claim(
            capture, GameSentGroupEncoder.BLOCK_LENGTH + GameSentGroupEncoder.requestHeaderLength() + bytes.length);
        if (index > 0)
        {
            new GameSentGroupEncoder().wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick).putRequest(bytes, 0, bytes.length);
            capture.commit();
        }
    }

    void memberAccepted(final JournalCursor cursor)
    {
        final int index = cursor.claim(capture, GameAcceptedMemberEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            new GameAcceptedMemberEncoder().wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick);
            capture.commit();
        }
    }

    void declined(final JournalCursor cursor, final String text)
    {
        final byte[] bytes = utf8(text);
        final int index = cursor.claim(
            capture, GameDeclinedEncoder.BLOCK_LENGTH + GameDeclinedEncoder.textHeaderLength() + bytes.length);
        if (index > 0)
        {
            declined.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .putText(bytes, 0, bytes.length);
            capture.commit();
        }
    }

    private static byte[] utf8(final String text)
    {
        return text.isEmpty() ? ArrayUtil.EMPTY_BYTE_ARRAY : text.getBytes(StandardCharsets.UTF_8);
    }

    /** @param userIds none for a result by seat. */
    void ranked(final JournalCursor cursor, final long[] userIds, final int[] ranks)
    {
        final int index = cursor.claim(capture, GameRankedEncoder.BLOCK_LENGTH +
            GameRankedEncoder.RanksEncoder.sbeHeaderSize() +
            ranks.length * GameRankedEncoder.RanksEncoder.sbeBlockLength());
        if (index > 0)
        {
            final GameRankedEncoder.RanksEncoder entries = ranked.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .ranksCount(ranks.length);
            for (int i = 0; i < ranks.length; i++)
            {
                entries.next().userId(i < userIds.length ? userIds[i] : 0).rank((short)ranks[i]);
            }
            capture.commit();
        }
    }

    void recorded(final JournalCursor cursor, final GameEvent event)
    {
        final int index = cursor.claim(capture, GameRecordedEncoder.BLOCK_LENGTH +
            GameRecordedEncoder.nameHeaderLength() + event.name().length() +
            GameRecordedEncoder.fieldsHeaderLength() + event.fields().length());
        if (index > 0)
        {
            eventRecorded.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .userId(event.userId()).name(event.name()).fields(event.fields());
            capture.commit();
        }
    }

    void ended(final JournalCursor cursor)
    {
        final int index = cursor.claim(capture, GameEndedEncoder.BLOCK_LENGTH);
        if (index > 0)
        {
            ended.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick);
            capture.commit();
        }
    }

    void threw(final JournalCursor cursor, final Throwable thrown)
    {
        final byte[] bytes = nameOf(thrown).getBytes(StandardCharsets.UTF_8);
        final int length = Math.min(bytes.length, EXCEPTION_BYTES_MAX);
        final int index = cursor.claim(
            capture, GameThrewEncoder.BLOCK_LENGTH + GameThrewEncoder.exceptionHeaderLength() + length);
        if (index > 0)
        {
            threw.wrapAndApplyHeader(capture.buffer(), index, header)
                .instanceId(cursor.instanceId).step(cursor.step).tick(cursor.tick)
                .putException(bytes, 0, length);
            capture.commit();
        }
    }

    /** Returns a description. The exception may be of the game's own class, and its methods may throw, too. */
    private static String nameOf(final Throwable thrown)
    {
        try
        {
            return String.valueOf(thrown);
        }
        catch (final Exception | StackOverflowError | AssertionError | LinkageError ignore)
        {
            return thrown.getClass().getName();
        }
    }
}
