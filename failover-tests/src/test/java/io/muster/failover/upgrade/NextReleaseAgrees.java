package io.muster.failover.upgrade;

import io.muster.failover.simulation.invariant.Invariant;
import io.muster.failover.simulation.log.LogEntry;
import io.muster.failover.simulation.log.SimulatedReplica;
import io.muster.failover.simulation.log.SimulatedSnapshot;
import io.muster.failover.simulation.model.MasterModel;
import io.muster.master.engine.Engine;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.replay.build.BuildLoader;
import io.muster.replay.build.ForeignEngine;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;

/**
 * One member of a simulated cluster runs the next release. Its engine applies the same log as that member, and must
 * have the same digest after each entry. So all that the member sends while it leads is what the next release would
 * send. Each release also restores the snapshots of the other.
 */
final class NextReleaseAgrees implements Invariant
{
    private static final int MEMBER = 0;

    private final TreeSet<Boolean> leaders = new TreeSet<>();
    private final BuildLoader build;
    private EngineSettings settings;
    private SimulatedReplica replica;
    private ForeignEngine next;
    private long entries;
    private long snapshots;

    NextReleaseAgrees(final BuildLoader build)
    {
        this.build = build;
    }

    @Override
    public void onStart(final MasterModel model)
    {
        settings = model.settings();
    }

    /** The member returns from this release to the next one, with a snapshot of this one. */
    @Override
    public void onRestored(final SimulatedReplica restored, final SimulatedSnapshot snapshot)
    {
        if (restored.memberId() == MEMBER)
        {
            replica = restored;
            next = new ForeignEngine(build, settings);
            next.restore(restored.engine());
        }
    }

    @Override
    public void onApplied(final SimulatedReplica applied, final LogEntry entry)
    {
        if (applied.memberId() != MEMBER)
        {
            return;
        }
        if (applied != replica)
        {
            replica = applied;
            next = new ForeignEngine(build, settings);
        }
        if (next == null || applied.wasSuspect() || applied.isLatestCorrupted())
        {
            next = null; // A fault has changed what this replica applies.
            return;
        }
        switch (entry.kind())
        {
            case BATCH -> next.apply(
                entry.timestampMs(), entry.position(), entry.payload(), 0, entry.payload().capacity());
            case TICK -> next.tick(entry.timestampMs(), entry.position());
            default ->
            {
            }
        }
        entries++;
        if (next.digest() != applied.engine().digest())
        {
            throw violation("after %s the next release has digest %016x, this one has %016x",
                entry, next.digest(), applied.engine().digest());
        }
    }

    @Override
    public void onFullCheck(final SimulatedReplica checked, final LogEntry entry)
    {
        if (checked != replica || next == null)
        {
            return;
        }
        final List<byte[]> own = new ArrayList<>();
        checked.engine().writeSnapshot((buffer, offset, length) -> own.add(copy(buffer, offset, length)));
        final List<byte[]> others = new ArrayList<>();
        next.writeSnapshot((buffer, offset, length) -> others.add(copy(buffer, offset, length)));
        snapshots++;
        if (!Arrays.deepEquals(own.toArray(), others.toArray()))
        {
            throw violation("after %s the snapshots of the releases differ: %s", entry, difference(own, others));
        }
        final Engine restored = new Engine(settings);
        others.forEach((message) -> restored.restore(new UnsafeBuffer(message), 0, message.length));
        restored.finishRestore();
        if (restored.digest() != checked.engine().digest())
        {
            throw violation("after %s the snapshot of the next release restores another digest", entry);
        }
    }

    private static String difference(final List<byte[]> own, final List<byte[]> others)
    {
        for (int i = 0; i < Math.min(own.size(), others.size()); i++)
        {
            final int at = Arrays.mismatch(own.get(i), others.get(i));
            if (at >= 0)
            {
                return "byte " + at + " of message " + i + ", " + HexFormat.of().formatHex(own.get(i)) + " and " +
                    HexFormat.of().formatHex(others.get(i));
            }
        }
        return own.size() + " and " + others.size() + " messages";
    }

    private static byte[] copy(final DirectBuffer buffer, final int offset, final int length)
    {
        final byte[] copy = new byte[length];
        buffer.getBytes(offset, copy);
        return copy;
    }

    @Override
    public void onLeader(final int memberId, final LogEntry head, final LogEntry secured)
    {
        leaders.add(memberId == MEMBER);
    }

    /** True if members of both releases have led. */
    boolean haveBothLed()
    {
        return leaders.size() == 2;
    }

    long entries()
    {
        return entries;
    }

    long snapshots()
    {
        return snapshots;
    }
}
