package io.muster.replay.build;

import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.snapshot.SnapshotException;
import io.muster.node.error.CodedException;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.state.OutboxPoller;
import io.muster.replay.text.MessagePrinter;
import org.agrona.DirectBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** Applies one log to this build's engine and to another build's, until their results differ. */
public final class BuildDiff implements AutoCloseable
{
    private final List<String> ownEvents = new ArrayList<>();
    private final List<String> foreignEvents = new ArrayList<>();
    private final OutboxPoller outboxes = new OutboxPoller();
    private final ReplayedMaster master;
    private final BuildLoader loader;
    private final ForeignEngine other;
    private final boolean isComparable;
    private String outcomeDifference = "";

    /**
     * Starts both engines at the replay's present position.
     *
     * @param paths class path of the other build: its master, and its codecs.
     * @throws CodedException OPTION_INVALID, BUILD_UNUSABLE.
     */
    public BuildDiff(final ReplayedMaster master, final String paths)
    {
        this.master = master;
        loader = BuildLoader.of(paths);
        other = new ForeignEngine(loader, master.engine().settings().inForce());
        if (master.position() > 0)
        {
            other.restore(master.engine());
        }
        isComparable = master.engine().digest() == other.digest();
        outboxes.reset(master.engine());
    }

    /** True if both builds compute the same digest of the same state; if not, only their events are compared. */
    public boolean isComparable()
    {
        return isComparable;
    }

    /**
     * Applies entries until the results differ.
     *
     * @return false if the end of the log was reached without a difference.
     */
    public boolean findFirstDifference()
    {
        while (master.step())
        {
            final String otherOutcome = other.apply(master.entry());
            final ApplyResult outcome = master.outcome();
            final boolean isOutcomeAlike = outcome == null || outcome.toString().equals(otherOutcome);
            final boolean isAlike = isStateAlike();
            if (!isOutcomeAlike || !isAlike)
            {
                outcomeDifference = isOutcomeAlike ? "" : "here " + outcome + ", there " + otherOutcome;
                return true;
            }
            outboxes.skip(master.engine());
        }
        return false;
    }

    private boolean isStateAlike()
    {
        final boolean isDigestAlike = isComparable && master.engine().digest() == other.digest();
        if (!isDigestAlike)
        {
            ownEvents.clear();
            foreignEvents.clear();
            other.pollEvents(outboxes, (nodeId, eventSeq, buffer, offset, length) ->
                foreignEvents.add(text(nodeId, eventSeq, buffer, offset, length)));
            outboxes.poll(master.engine(), (nodeId, eventSeq, buffer, offset, length) ->
                ownEvents.add(text(nodeId, eventSeq, buffer, offset, length)));
        }
        return isDigestAlike || !isComparable && ownEvents.equals(foreignEvents);
    }

    private String text(
        final int nodeId, final long eventSeq, final DirectBuffer buffer, final int offset, final int length)
    {
        final StringBuilder text = new StringBuilder("node ").append(nodeId).append(" #").append(eventSeq).append("  ");
        new MessagePrinter(text, false).print(buffer, offset, length);
        return text.toString();
    }

    /** The two outcomes of the entry, if the builds disagree on it; or empty. */
    public String outcomeDifference()
    {
        return outcomeDifference;
    }

    /** Events that this build sent because of the entry, one per line. */
    public List<String> ownEvents()
    {
        return ownEvents;
    }

    /** Events that the other build sent because of the entry. */
    public List<String> foreignEvents()
    {
        return foreignEvents;
    }

    /** Records that differ now, as far as this build can read those of the other. */
    public List<String> records(final int max)
    {
        final Engine copy = master.newEngine();
        try
        {
            other.copyTo(copy);
            return master.engine().differencesFrom(copy, max);
        }
        catch (final SnapshotException | CodedException ex)
        {
            return List.of("this build cannot read the records of the other: " + ex.getMessage());
        }
    }

    @Override
    public void close()
    {
        try
        {
            loader.close();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
