package io.muster.replay.capture;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.text.BatchedMessages;
import org.agrona.DirectBuffer;

import java.nio.file.Path;
import java.util.Locale;

/**
 * A cursor over a capture: {@link #next} moves to the next captured message, or to the next command or event of a
 * captured batch.
 */
public final class CaptureCursor implements AutoCloseable
{
    /** Kind of the item at the cursor: a captured message, or a part of one. */
    enum CaptureItemKind
    {
        MESSAGE, CONNECTION, COMMAND, EVENT, HEARTBEAT
    }

    private final BatchedMessages batch = new BatchedMessages();
    private final CaptureReader reader;
    private CaptureItemKind kind;
    private boolean isBatch;
    private long messages;

    /** @param isSalvaged true to continue after corrupt bytes. */
    public CaptureCursor(final Path dir, final boolean isSalvaged)
    {
        reader = new CaptureReader(dir, isSalvaged);
    }

    /**
     * Moves to the next item.
     *
     * @return false at the end, or at corrupt bytes.
     * @throws CodedException SCHEMA_TOO_NEW.
     */
    public boolean next()
    {
        if (isBatch && batch.next())
        {
            return true;
        }
        if (!reader.next())
        {
            return false;
        }
        messages++;
        requireKnownVersion();
        begin();
        return true;
    }

    private void requireKnownVersion()
    {
        final int version = reader.captured().actingVersion();
        if (version > MessageHeaderDecoder.SCHEMA_VERSION)
        {
            throw ErrorCode.SCHEMA_TOO_NEW.exception("after message " + (messages - 1) + " the capture has schema" +
                " version " + version + ", and this build supports " + MessageHeaderDecoder.SCHEMA_VERSION +
                "; use the build that wrote it, or a later one");
        }
    }

    private void begin()
    {
        final boolean isMoment = way() == CaptureWay.PLAYER_CAME || way() == CaptureWay.PLAYER_WENT;
        kind = isMoment && reader.length() == 0 ? CaptureItemKind.CONNECTION : CaptureItemKind.MESSAGE;
        isBatch = way() == CaptureWay.FROM_MASTER && batch.wrapEvents(buffer(), reader.offset(), reader.length()) ||
            way() == CaptureWay.TO_MASTER && batch.wrapCommands(buffer(), reader.offset(), reader.length());
        if (isBatch)
        {
            kind = !batch.next() ? CaptureItemKind.HEARTBEAT : batch.areCommands() ? CaptureItemKind.COMMAND :
                CaptureItemKind.EVENT;
        }
    }

    /** Returns the reader, which is at the message that contains the item. */
    public CaptureReader reader()
    {
        return reader;
    }

    /** Number of captured messages read so far. */
    long messages()
    {
        return messages;
    }

    /** Kind of the item. */
    CaptureItemKind kind()
    {
        return kind;
    }

    /** Incarnation of the node, if the item is a part of a batch; else 0. */
    long incarnation()
    {
        return isBatch ? batch.incarnation() : 0;
    }

    /** Sequence number of the command or event, or 0. */
    long seq()
    {
        return isPart() ? batch.seq() : 0;
    }

    /** Name of the field by which an empty batch, a HEARTBEAT, acknowledges. */
    String ackedField()
    {
        return batch.areCommands() ? "ackedEventSeq" : "appliedCommandSeq";
    }

    /** The last sequence number that a HEARTBEAT acknowledges. */
    long ackedSeq()
    {
        return batch.ackedSeq();
    }

    /** Buffer of the message. */
    public DirectBuffer buffer()
    {
        return reader.buffer();
    }

    /** Offset of the message, which begins with its header. */
    public int offset()
    {
        return isPart() ? batch.offset() : reader.offset();
    }

    /** Length of the message in bytes. */
    public int length()
    {
        return isPart() ? batch.length() : reader.length();
    }

    private boolean isPart()
    {
        return kind == CaptureItemKind.COMMAND || kind == CaptureItemKind.EVENT;
    }

    private CaptureWay way()
    {
        return reader.direction();
    }

    /** True if the peer is a player's connection. */
    public boolean isPlayerConnection()
    {
        return switch (way())
        {
            case FROM_PLAYER, TO_PLAYER, TO_PLAYERS, PLAYER_CAME, PLAYER_WENT -> true;
            case FROM_MASTER, TO_MASTER, JOURNAL, CALL, SBE_UNKNOWN, NULL_VAL -> false;
        };
    }

    /** Name of the message's direction, as it is printed. */
    String wayName()
    {
        return way() == CaptureWay.SBE_UNKNOWN ? "way-" + reader.captured().wayRaw() : wayName(way());
    }

    /** Name of a direction, as it is printed. */
    static String wayName(final CaptureWay way)
    {
        return way.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    @Override
    public void close()
    {
        reader.close();
    }
}
