package io.muster.master.handover;

import io.aeron.Aeron;
import io.muster.master.engine.operation.LeaderChange;
import io.muster.master.witness.Witness;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Carries out a requested change of the leader. Every replica sets its {@link NominationDelay} when it applies the
 * request. When all of them have done so, the leader starts an election. If the change still runs in the next
 * term, these steps begin again.
 */
public final class Handover implements AutoCloseable
{
    private static final long CHOICE_NS = TimeUnit.SECONDS.toNanos(5);
    /** After this time the leader does not wait for replicas that are not a candidate, since they may be down. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);
    /**
     * After this time the leader requests the election again. On a busy machine it may have entered the election
     * already; the second request names the same term then, and has no effect.
     */
    private static final long ELECTION_NS = TimeUnit.MILLISECONDS.toNanos(1_500);

    private final int memberId;
    private final NominationDelay delay;
    private final Witness witness;
    private final ElectionStarter trigger;
    private long termId;
    private long termPosition;
    private boolean isNewTerm;
    private long operationId;
    private boolean isTriggered;
    private long beganNs;
    private long triggeredNs;

    /**
     * @param member  this replica.
     * @param delay   that the consensus module of this process uses.
     * @param witness has the positions that the other replicas have applied.
     */
    public Handover(final Member member, final NominationDelay delay, final Witness witness, final Aeron aeron)
    {
        this(member.memberId(), delay, witness, new ElectionTrigger(aeron, member.endpoint(ReplicaPort.CONSENSUS)));
    }

    Handover(final int memberId, final NominationDelay delay, final Witness witness, final ElectionStarter trigger)
    {
        this.memberId = memberId;
        this.delay = delay;
        this.witness = witness;
        this.trigger = trigger;
    }

    /** Sets the current leadership term, and the log position of its first entry. */
    public void onTerm(final long newTermId, final long position)
    {
        termId = newTermId;
        termPosition = position;
        isNewTerm = true;
    }

    /** True while this replica knows of a requested change that has no result yet. */
    public boolean isActive()
    {
        return operationId != 0;
    }

    /**
     * Does the next step of a requested change.
     *
     * @param isReady false while the leader must not start an election, such as during a snapshot.
     */
    public int poll(final boolean isLeader, final boolean isReady, final LeaderChange change, final long nowNs)
    {
        final long requestedId = change.operationId();
        if (requestedId != operationId || isNewTerm)
        {
            isNewTerm = false;
            operationId = requestedId;
            beganNs = nowNs;
            isTriggered = false;
            trigger.close();
            choose(change, nowNs + CHOICE_NS);
            return 1;
        }
        if (requestedId == 0)
        {
            return 0;
        }
        if (!isReady)
        {
            choose(change, nowNs + CHOICE_NS); // The election begins later, and must find the choice in force.
            return 0;
        }
        if (!isLeader)
        {
            triggeredNs = nowNs; // If this replica leads again, the election was not missing.
            return 0;
        }
        if (isTriggered && nowNs - triggeredNs < ELECTION_NS || !isKnown(change, nowNs))
        {
            return 0;
        }
        choose(change, nowNs + CHOICE_NS); // The wait for the target may have outlasted the choice.
        isTriggered = trigger.fire(termId);
        triggeredNs = nowNs;
        return 1;
    }

    /** True if the replicas that matter have applied the request, and follow in this term. */
    private boolean isKnown(final LeaderChange change, final long nowNs)
    {
        final long position = Math.max(change.position(), termPosition);
        if (witness.isAppliedByAll(position) || nowNs - beganNs < PATIENCE_NS)
        {
            return witness.isAppliedByAll(position);
        }
        return change.isPromotion() ?
            witness.isAppliedBy(change.memberId(), position) : witness.isAppliedByAny(position);
    }

    /**
     * Starts an election without a request, in which this replica is the last candidate, if its log is damaged.
     *
     * @param warnings receives an error code and a sentence for the operator.
     */
    public void giveWayIf(
        final DamagedLog log, final boolean isLeader, final Consumer<String> warnings, final long nowNs)
    {
        if (log.mustGiveWay(isLeader, nowNs) && !isActive())
        {
            delay.nominateLast(nowNs + CHOICE_NS);
            if (trigger.fire(termId))
            {
                warnings.accept(log.onGaveWay(nowNs));
            }
        }
    }

    private void choose(final LeaderChange change, final long untilNs)
    {
        final boolean isNamed = operationId != 0 && change.memberId() == memberId;
        if (operationId == 0 || !isNamed && !change.isPromotion())
        {
            delay.reset();
        }
        else if (isNamed && change.isPromotion())
        {
            delay.nominateFirst(untilNs);
        }
        else
        {
            delay.nominateLast(untilNs);
        }
    }

    @Override
    public void close()
    {
        trigger.close();
    }
}
