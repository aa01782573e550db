package io.muster.failover.simulation.log;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.runtime.SimulatedFault;
import io.muster.master.engine.Engine;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.outbound.EventSender;
import io.muster.master.outbound.LinkRefusal;
import io.muster.master.outbound.PendingQuery;
import io.muster.master.witness.Witness;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * One run of a replica, from its start to its crash: the real engine, witness and event sender, called as the master's
 * service calls them.
 */
public final class SimulatedReplica
{
    private static final long QUERY_WAIT_NS = 500_000_000L;

    private final SimulatedCluster cluster;
    private final int memberId;
    private final Engine engine;
    private final Witness witness;
    private final SimulatedPublications publications;
    private final EventSender sender;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();
    private final List<PendingQuery> queries = new ArrayList<>();
    private final boolean isRestored;
    private SimulatedSnapshot unfinished;
    private LogEntry applied;
    private long appliedPosition;
    private long publishedPosition;
    private boolean isSuspect;
    private boolean isCorruptionDue;
    private boolean isLatestCorrupted;
    private boolean wasSuspect;

    /** @param snapshot to restore, or null to start from the beginning of the log. */
    SimulatedReplica(final SimulatedCluster cluster, final int memberId, final SimulatedSnapshot snapshot,
        final LogEntry begin)
    {
        this.cluster = cluster;
        this.memberId = memberId;
        engine = cluster.newEngine();
        isRestored = snapshot != null;
        if (isRestored)
        {
            snapshot.restoreTo(engine);
            if (cluster.settings().isOlderBuild())
            {
                cluster.simulationCounters().count(SimulatedFault.OLD_SNAPSHOT);
            }
        }
        applied = isRestored ? snapshot.entry() : begin;
        witness = new Witness(cluster.peersOf(memberId), true, cluster.settings().witnessMax());
        publications = new SimulatedPublications(cluster, memberId, engine.nodes());
        sender = new EventSender(
            engine.nodes(), publications, SimulatedCluster.RELEASE, cluster.releaseCounters());
    }

    /** Applies the entries after the last applied one, up to a committed one. @return their number. */
    int applyUpTo(final LogEntry committed, final SimulatedMember member)
    {
        final List<LogEntry> due = new ArrayList<>();
        for (LogEntry entry = committed; entry.position() > applied.position(); entry = entry.previous())
        {
            due.add(entry);
        }
        for (int i = due.size() - 1; i >= 0; i--)
        {
            apply(due.get(i), member);
        }
        return due.size();
    }

    private void apply(final LogEntry entry, final SimulatedMember member)
    {
        applied = entry;
        ApplyResult outcome = LogObserver.NO_BATCH;
        final long commandsBefore = engine.commandsApplied();
        switch (entry.kind())
        {
            case BATCH -> outcome = applyBatch(entry, member);
            case TICK -> engine.tick(entry.timestampMs(), entry.position());
            case SNAPSHOT -> beginSnapshot(entry, member);
            default ->
            {
            }
        }
        cluster.simulationCounters().commands(engine.commandsApplied() - commandsBefore);
        final long digest = engine.digest();
        entry.appliedBy(memberId, digest, isSuspect);
        cluster.observer().onApplied(this, entry, outcome);
        if (entry.kind() == LogEntry.LogEntryKind.BATCH || entry.kind() == LogEntry.LogEntryKind.TICK)
        {
            appliedPosition = entry.position();
            witness.applied(appliedPosition, digest);
        }
        if (entry.kind() == LogEntry.LogEntryKind.TICK)
        {
            publish(digest);
        }
    }

    private void beginSnapshot(final LogEntry entry, final SimulatedMember member)
    {
        while (unfinished != null)
        {
            writeSnapshot(member);
        }
        unfinished = new SimulatedSnapshot(engine, entry, isSuspect(), cluster.settings().isOlderBuild());
    }

    /** Writes one record of the current snapshot. The member gets it when it is complete. @return work done. */
    int writeSnapshot(final SimulatedMember member)
    {
        if (unfinished == null)
        {
            return 0;
        }
        if (!unfinished.writeNext())
        {
            member.addSnapshot(unfinished);
            unfinished = null;
        }
        return 1;
    }

    private ApplyResult applyBatch(final LogEntry entry, final SimulatedMember member)
    {
        isLatestCorrupted = isCorruptionDue && entry.claimCorruption();
        final DirectBuffer payload = isLatestCorrupted ? flipped(entry.payload()) : entry.payload();
        final int length = payload.capacity();
        final ApplyResult outcome = engine.apply(entry.timestampMs(), entry.position(), payload, 0, length);
        if (outcome == ApplyResult.DUPLICATE)
        {
            sender.onDuplicate(batch.wrapAndApplyHeader(entry.payload(), 0, header).nodeId());
        }
        // An operator's command comes from no node.
        else if (outcome.isRefused() && member.isLeader() &&
            FrameSchema.templateId(entry.payload(), 0) == CommandBatchDecoder.TEMPLATE_ID)
        {
            batch.wrapAndApplyHeader(entry.payload(), 0, header);
            final LinkRefusal refusal = new LinkRefusal(engine.nodes());
            cluster.refuse(memberId, batch.nodeId(), refusal.buffer(),
                refusal.encode(batch.nodeId(), batch.incarnation(), outcome.code()));
        }
        return outcome;
    }

    private DirectBuffer flipped(final DirectBuffer payload)
    {
        isCorruptionDue = false;
        markSuspect();
        cluster.simulationCounters().count(SimulatedFault.FLIP);
        final byte[] copy = new byte[payload.capacity()];
        payload.getBytes(0, copy);
        final int bit = cluster.below(copy.length * Byte.SIZE);
        copy[bit / Byte.SIZE] ^= (byte)(1 << bit % Byte.SIZE);
        return new UnsafeBuffer(copy);
    }

    /** Handles another replica's claim of a position and its digest. */
    void onClaim(final int peerId, final long position, final long digest)
    {
        witness.onPeerApplied(peerId, position, digest);
    }

    /** Publishes claims, and sends events and query results. @return work done. */
    int doBackgroundWork(final boolean leads, final long nowNs)
    {
        publications.poll();
        int work = 0;
        if (appliedPosition > publishedPosition)
        {
            publish(engine.digest());
            work++;
        }
        work += sender.send(leads, witness.witnessed(), nowNs);
        return work + serve(nowNs);
    }

    private void publish(final long digest)
    {
        publishedPosition = appliedPosition;
        cluster.claim(memberId, appliedPosition, digest);
    }

    /** Accepts a query, whose result is sent once it is witnessed. */
    void onQuery(final DirectBuffer query, final int length, final long nowNs)
    {
        final PendingQuery taken = new PendingQuery();
        if (taken.accept(query, 0, length, nowNs + QUERY_WAIT_NS))
        {
            queries.add(taken);
        }
    }

    private int serve(final long nowNs)
    {
        int served = 0;
        for (int i = queries.size() - 1; i >= 0; i--)
        {
            final PendingQuery query = queries.get(i);
            query.execute(engine, appliedPosition);
            final boolean isAnswered = query.isReady(witness.witnessed());
            if (isAnswered)
            {
                cluster.answer(memberId, query.nodeId(), query.result(), query.resultLength());
            }
            if (isAnswered || query.isTimedOut(nowNs))
            {
                queries.remove(i);
                served++;
            }
        }
        return served;
    }

    /** Corrupts the next batch. */
    void corruptNextBatch()
    {
        isCorruptionDue = true;
    }

    /** Marks the state as suspect: it was corrupted, or has entries that the log has lost. */
    void markSuspect()
    {
        isSuspect = true;
        wasSuspect = true;
    }

    /** True if the last batch was applied with a flipped bit. */
    public boolean isLatestCorrupted()
    {
        return isLatestCorrupted;
    }

    /** True if the state is suspect, or is about to be corrupted. */
    public boolean isOrWillBeSuspect()
    {
        return isCorruptionDue || isSuspect();
    }

    /** True until another replica has the same state. */
    public boolean isSuspect()
    {
        isSuspect = isSuspect && !applied.isConfirmed(memberId, engine.digest());
        return isSuspect;
    }

    /** True if the state ever was suspect. A state may recover by itself, and claims arrive late. */
    public boolean wasSuspect()
    {
        return wasSuspect;
    }

    public boolean isRestored()
    {
        return isRestored;
    }

    public Engine engine()
    {
        return engine;
    }

    public int memberId()
    {
        return memberId;
    }

    /** The last entry that was applied. */
    public LogEntry applied()
    {
        return applied;
    }

    /** Position of the last batch or tick that was applied. */
    public long appliedPosition()
    {
        return appliedPosition;
    }

    /** Position up to which another replica has the same results. */
    long witnessed()
    {
        return witness.witnessed();
    }
}
