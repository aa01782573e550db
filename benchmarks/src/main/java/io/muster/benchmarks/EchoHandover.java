package io.muster.benchmarks;

import io.aeron.Aeron;
import io.muster.master.handover.ElectionTrigger;
import io.muster.master.handover.NominationDelay;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;

import java.util.concurrent.TimeUnit;

/**
 * Changes the leader of raw Aeron Cluster by the same election as the master, but without an entry of the log. The
 * threads of the status page request it, and the service's thread starts the election.
 */
final class EchoHandover
{
    private static final long CHOICE_NS = TimeUnit.SECONDS.toNanos(5);

    private final Member member;
    private final NominationDelay delay;
    private ElectionTrigger trigger;
    private volatile boolean isRequested;

    /** @param delay that the consensus module of this process uses. */
    EchoHandover(final Member member, final NominationDelay delay)
    {
        this.member = member;
        this.delay = delay;
    }

    /** Makes the member with the id {@code member} the first candidate of the next election. */
    PageReply nominate(final PageRequest request)
    {
        final long untilNs = System.nanoTime() + CHOICE_NS;
        if (request.parameters().getOrDefault("member", "").equals(String.valueOf(member.memberId())))
        {
            delay.nominateFirst(untilNs);
        }
        else
        {
            delay.nominateLast(untilNs);
        }
        return PageReply.of(200, "accepted\n");
    }

    /** Requests an election from this member, which must be the leader. */
    PageReply elect(final PageRequest ignored)
    {
        isRequested = true;
        return PageReply.of(200, "accepted\n");
    }

    /** Starts a requested election. Called on the leader only. */
    int poll(final Aeron aeron, final long termId)
    {
        if (!isRequested)
        {
            return 0;
        }
        if (trigger == null)
        {
            trigger = new ElectionTrigger(aeron, member.endpoint(ReplicaPort.CONSENSUS));
        }
        isRequested = !trigger.fire(termId);
        return 1;
    }
}
