package io.muster.replay.log;

import io.muster.master.recording.CorruptionException;
import io.muster.master.recording.RecordingLayout;
import io.muster.master.recording.RecordedMessageReader;
import io.muster.master.recording.ReplicaFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

/** Reads the log of one replica entry by entry. It needs the memory of one term buffer for a log of any length. */
public final class LogReader
{
    /** The archive writes and syncs at most this much at a time, so a torn write is no longer. */
    private static final long BLOCK_BYTES = 1 << 20;

    private final RecordedMessageReader messages;
    private final RecordingLayout log;
    private final boolean isEndedInOrder;
    private final LogEntry entry = new LogEntry();
    private boolean isWholeOnly = true;
    private long from;
    private long end;
    private String corruption;
    private String tornWrite;

    /** Starts at the beginning of the log. */
    public LogReader(final ReplicaFiles files)
    {
        log = files.log();
        messages = files.messages(log);
        isEndedInOrder = files.isStoppedCleanly();
        seek(log.startPosition());
    }

    /** From now on a corrupt entry ends the log without an exception, and {@link #corruption} describes it. */
    public LogReader salvage()
    {
        isWholeOnly = false;
        return this;
    }

    /**
     * Moves to a position: the next entry is the first one that ends after it.
     *
     * @throws CodedException NOT_IN_LOG.
     */
    public void seek(final long position)
    {
        if (position < log.startPosition() || position > log.stopPosition())
        {
            throw ErrorCode.NOT_IN_LOG.exception("position " + position + " is not in the log, which has positions " +
                log.startPosition() + " to " + log.stopPosition());
        }
        // No message spans two term buffers, so each of them begins with a message.
        begin(Math.max(log.startPosition(), position - log.termOffset(position)), position);
    }

    /** Moves to the end of an entry, without reading the entries before it. */
    public void seekEnd(final long position)
    {
        begin(position, position);
    }

    private void begin(final long at, final long position)
    {
        messages.begin(log, at);
        from = position;
        end = at;
        corruption = null;
        tornWrite = null;
    }

    /**
     * Reads the next entry.
     *
     * @return false at the end of the log.
     * @throws CodedException LOG_CORRUPT, unless the reader salvages.
     */
    public boolean next()
    {
        try
        {
            while (corruption == null && tornWrite == null && messages.next())
            {
                if (messages.position() > from)
                {
                    return take();
                }
                end = messages.position();
            }
            return false;
        }
        catch (final CorruptionException ex)
        {
            return onDamage(ex.getMessage());
        }
    }

    private boolean take()
    {
        if (!entry.wrap(messages.buffer(), messages.offset(), messages.length(), messages.position()))
        {
            return onDamage("at position " + end + " of the log there is no entry of Aeron Cluster");
        }
        end = entry.position();
        return true;
    }

    /** A write that a crash left incomplete was never acknowledged, so it is no corruption. */
    private boolean onDamage(final String sentence)
    {
        if (!isEndedInOrder && log.stopPosition() - end <= BLOCK_BYTES)
        {
            tornWrite = "the replica was killed or is still writing, and its log ends within a write: " + sentence +
                "; complete up to position " + end;
            return false;
        }
        corruption = sentence + "; complete up to position " + end;
        if (isWholeOnly)
        {
            throw ErrorCode.LOG_CORRUPT.exception(corruption + " (--salvage reads up to that position)");
        }
        return false;
    }

    /** The last entry read. */
    public LogEntry entry()
    {
        return entry;
    }

    /** Describes the corruption that ended the log early, or null. */
    public String corruption()
    {
        return corruption;
    }

    /** Describes the incomplete write at the end of a killed replica's log, or null. */
    public String tornWrite()
    {
        return tornWrite;
    }
}
