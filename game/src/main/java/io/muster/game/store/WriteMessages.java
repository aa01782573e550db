package io.muster.game.store;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SavedWriteDecoder;
import io.muster.codecs.SavedWriteEncoder;
import io.muster.codecs.WriteOwnerDecoder;
import io.muster.codecs.WriteOwnerEncoder;
import io.muster.game.Change;
import io.muster.game.journal.MessageConverter;
import io.muster.game.runner.GameWrite;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The WriteOwner messages in the spool. Each has its header, so a later build can read it. */
final class WriteMessages
{
    /**
     * The number of a deferred release. It follows every write that its seat can have made, so the spool need not keep
     * the last number of each seat.
     */
    static final long LAST_NUMBER = 1L << 52;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WriteOwnerEncoder encoder = new WriteOwnerEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();

    /** Encodes a write. A write without changes is a release. */
    byte[] encode(final Holding holding, final long number, final List<Change> changes)
    {
        final WriteOwnerEncoder.ChangesEncoder group = encoder.wrapAndApplyHeader(buffer, 0, header).requestId(0)
            .owner(holding.owner).writer(holding.fence).number(number).fence(holding.fence)
            .instanceId(holding.instanceId).nodeId(0).followsSeat(BooleanType.FALSE)
            .isRelease(changes.isEmpty() ? BooleanType.TRUE : BooleanType.FALSE).changesCount(changes.size());
        for (final Change change : changes)
        {
            group.next().collection(MessageConverter.collectionOf(change)).expectedVersion(change.expectedVersion())
                .delta(change.delta()).kind(MessageConverter.kindOf(change)).name(change.name())
                .putContents(change.contents(), 0, change.contents().capacity());
        }
        return Arrays.copyOf(buffer.byteArray(), encoder.limit());
    }

    /** Encodes a write for the seed of a saved game, and returns the end of the message. */
    static int encode(final SavedWriteEncoder message, final Holding holding, final GameWrite write)
    {
        final SavedWriteEncoder.ChangesEncoder group = message.accountId(holding.owner).fence(holding.fence)
            .number(write.number()).changesCount(write.changes().size());
        write.changes().forEach((it) -> group.next().collection(MessageConverter.collectionOf(it))
            .expectedVersion(it.expectedVersion()).delta(it.delta()).kind(MessageConverter.kindOf(it)).name(it.name())
            .putContents(it.contents(), 0, it.contents().capacity()));
        return message.limit();
    }

    static GameWrite writeOf(final SavedWriteDecoder message)
    {
        final List<Change> changes = new ArrayList<>();
        message.changes().forEach((change) -> changes.add(changeOf(change)));
        return new GameWrite(message.number(), message.accountId(), changes);
    }

    private static Change changeOf(final SavedWriteDecoder.ChangesDecoder change)
    {
        final String name = change.name();
        final UnsafeBuffer contents = new UnsafeBuffer(0, 0);
        change.wrapContents(contents);
        if (change.kind() == ChangeKind.ADD)
        {
            final String reason = contents.getStringWithoutLengthUtf8(0, contents.capacity());
            return change.delta() > 0 ?
                Change.grant(name, change.delta(), reason) : Change.spend(name, -change.delta(), reason);
        }
        final String collection = Keyword.text(change.collection());
        if (change.kind() == ChangeKind.CHECK)
        {
            return Change.require(collection, name, change.expectedVersion());
        }
        return (change.kind() == ChangeKind.DELETE ? Change.delete(collection, name) :
            Change.store(collection, name, contents, 0, contents.capacity())).ifVersion(change.expectedVersion());
    }

    /** Sets the fields that differ between two attempts. A message of an earlier release has no followsSeat. */
    static void address(final byte[] message, final long requestId, final int senderId, final boolean followsSeat)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(message);
        final WriteOwnerEncoder write = new WriteOwnerEncoder().wrap(bytes, MessageHeaderEncoder.ENCODED_LENGTH)
            .requestId(requestId).nodeId(senderId);
        if (followsSeat &&
            new MessageHeaderDecoder().wrap(bytes, 0).blockLength() > WriteOwnerEncoder.followsSeatEncodingOffset())
        {
            write.followsSeat(BooleanType.TRUE);
        }
    }

    static WriteOwnerDecoder decode(final byte[] message)
    {
        return new WriteOwnerDecoder().wrapAndApplyHeader(new UnsafeBuffer(message), 0, new MessageHeaderDecoder());
    }

    /** Describes the changes of a write for an operator, without the contents of documents. */
    static List<String> describe(final WriteOwnerDecoder write)
    {
        final List<String> lines = new ArrayList<>();
        for (final WriteOwnerDecoder.ChangesDecoder change : write.changes())
        {
            final String name = change.name();
            final int bytes = change.skipContents();
            lines.add(change.kind() == ChangeKind.ADD ? "ADD " + name + " " + change.delta() :
                change.kind() + " " + Keyword.text(change.collection()) + "/" + name + " " + bytes + " bytes");
        }
        return lines;
    }
}
