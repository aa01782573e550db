package io.muster.master.engine.schema1;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.event.MailboxEvents;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.table.Table;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Applies the part of a log that release 022749e wrote, by the rules of that release.
 * <p>
 * That part begins when a node of schema 1 is the first to register in a log without settings, or with a snapshot of
 * schema 1. It ends with the first entry of a later schema. In between, all nodes have the feature level {@value
 * #VERSION}, so a snapshot that this build takes there continues in the same way.
 * <p>
 * Replicas may reach the end from different snapshots. An old snapshot has the events and replies of the old build, and
 * a replay has those of this build. {@link #end} removes that difference, so that all replicas have one digest from
 * there on. Until then {@link #digest} leaves out events and replies.
 */
public final class Schema1Log
{
    /** The highest schema version of release 022749e, and the feature level of its nodes. */
    public static final int VERSION = 1;

    /** Applies an entry of the present schema. */
    @FunctionalInterface
    public interface EntryHandler
    {
        ApplyResult apply(long timestampMs, long position, DirectBuffer buffer, int offset, int length);
    }

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final UnsafeBuffer noBuild = new UnsafeBuffer(new byte[0]);
    private final Directories directories;
    private final NodeDirectory nodes;
    private final LogClock clock;
    private final EntryHandler engine;
    private final Schema1Batch batch;
    private final Schema1Replies replies;

    private boolean isActive;
    private long position;
    /** The clock as the old release counted it. It also runs in a new log, until a node shows the log's schema. */
    private long timestampMs;
    private long nowMs;

    public Schema1Log(
        final Directories directories, final MailboxEvents mailboxes, final LogClock clock, final EntryHandler engine)
    {
        this.directories = directories;
        this.clock = clock;
        this.engine = engine;
        nodes = directories.nodes();
        batch = new Schema1Batch(directories.users());
        replies = new Schema1Replies(directories, mailboxes);
    }

    /** True if the state is that of a log of schema 1, which no later entry has followed yet. */
    public boolean isActive()
    {
        return isActive;
    }

    /** True if an entry must go to {@link #apply} instead of the engine. Ends the old part at an entry after it. */
    public boolean takes(final DirectBuffer buffer, final int offset, final int length)
    {
        if (!isActive && !isNewLog() || !FRAMES.isWhole(buffer, offset, length))
        {
            return false;
        }
        if (header.wrap(buffer, offset).version() > VERSION)
        {
            end();
            return false;
        }
        return FrameSchema.templateId(buffer, offset) == CommandBatchDecoder.TEMPLATE_ID;
    }

    private boolean isNewLog()
    {
        return directories.settings().changes() == 0 && nodes.first() == null;
    }

    /** Applies a batch of schema 1, command by command, because the conversion of a request depends on the state. */
    public ApplyResult apply(final long entryMs, final long entryPosition, final DirectBuffer buffer, final int offset)
    {
        if (!batch.wrap(buffer, offset))
        {
            return ApplyResult.MALFORMED;
        }
        final Node known = nodes.byId(batch.nodeId());
        if (known != null && batch.incarnation() < known.incarnation())
        {
            // The old release never forgot an incarnation.
            return ApplyResult.INCARNATION_STALE;
        }
        isActive = true;
        ApplyResult result = applyNext(entryMs, entryPosition);
        while (batch.hasNext() && !result.isRefused())
        {
            final ApplyResult next = applyNext(entryMs, entryPosition);
            result = next == ApplyResult.APPLIED ? next : result;
        }
        isActive = nodes.first() != null;
        return result;
    }

    private ApplyResult applyNext(final long entryMs, final long entryPosition)
    {
        final int length = batch.convertNext();
        final ApplyResult result = engine.apply(entryMs, entryPosition, batch.converted(), 0, length);
        if (!result.isRefused())
        {
            nodes.byId(batch.nodeId()).setBuild(VERSION, noBuild, 0);
        }
        return result;
    }

    /**
     * Begins an entry that is not refused. The old release counted a long silence as silenceMax, and ignored a step
     * back in time. The events of earlier entries are dropped, since old nodes acknowledged them by other numbers.
     *
     * @return true if the clock was advanced; false if the log is not in its old part.
     */
    public boolean beginEntry(final long entryMs, final long entryPosition)
    {
        if (!isActive && !isNewLog())
        {
            return false;
        }
        nowMs += Math.max(0, Math.min(entryMs - timestampMs, directories.settings().inForce().silenceMaxMs()));
        timestampMs = Math.max(timestampMs, entryMs);
        if (isActive)
        {
            clock.restore(timestampMs, nowMs);
            if (entryPosition != position)
            {
                position = entryPosition;
                discardEvents();
            }
        }
        return isActive;
    }

    private void discardEvents()
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            node.discardEvents();
        }
    }

    /** Completes the restore of a snapshot with a schema version. */
    public void finishRestore(final int version)
    {
        if (version <= VERSION)
        {
            replies.convert();
            setLevelOfNodes(VERSION);
        }
        // A later node can claim any level, but only it has the name of a build.
        isActive = nodes.first() != null && nodes.first().isOfSchema1() && !nodes.first().hasBuild();
        timestampMs = clock.timestampMs();
        nowMs = clock.nowMs();
    }

    private void setLevelOfNodes(final int level)
    {
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            node.setBuild(level, noBuild, 0);
        }
    }

    /** Ends the old part of the log, if the state is in it. The result does not depend on where the replay began. */
    public void end()
    {
        if (isActive)
        {
            isActive = false;
            replies.rebuild();
            setLevelOfNodes(0);
            for (Node node = nodes.first(); node != null; node = nodes.next(node))
            {
                node.resetEvents();
            }
        }
    }

    /** Returns a digest of the clock, and of the numbers of users and instances. */
    public long digest()
    {
        return Hash64.of(Hash64.of(timestampMs, nowMs),
            Hash64.of(digestOf(directories.users().table()), digestOf(directories.instances().table())));
    }

    private static long digestOf(final Table table)
    {
        return Hash64.of(table.nextId(), table.slab().count());
    }
}
