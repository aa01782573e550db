package io.muster.master.election;

import io.aeron.ExclusivePublication;
import io.aeron.FragmentAssembler;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.logbuffer.FragmentHandler;
import org.agrona.DirectBuffer;
import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/**
 * The parts of a consensus module's agent for which Aeron has no API. With a version of Aeron that lacks one of the
 * fields, no master starts.
 */
public final class ConsensusAgent
{
    private static final Field AGENT = field(ConsensusModule.class, "conductor");
    private static final Field MEMBERS = field(AGENT.getType(), "activeMembers");
    private static final long LEADER_OFFSET = UnsafeApi.objectFieldOffset(field(AGENT.getType(), "leaderMember"));
    private static final Field ADAPTER = field(AGENT.getType(), "consensusAdapter");
    private static final Field ELECTION = field(AGENT.getType(), "election");
    private static final long COMMIT_OFFSET =
        UnsafeApi.objectFieldOffset(field(ELECTION.getType(), "notifiedCommitPosition"));
    private static final long ABSENT_OFFSET =
        UnsafeApi.objectFieldOffset(field(ELECTION.getType(), "gracefulClosedLeaderId"));
    private static final long ASSEMBLER_OFFSET =
        UnsafeApi.objectFieldOffset(field(ADAPTER.getType(), "fragmentAssembler"));
    private static final long TIMEOUT_OFFSET =
        UnsafeApi.objectFieldOffset(field(AGENT.getType(), "leaderHeartbeatTimeoutNs"));

    private final CompletableFuture<Object> agent = new CompletableFuture<>();
    private UnaryOperator<FragmentHandler> interceptor = UnaryOperator.identity();

    /** Puts a handler before Aeron's handler for the messages of the other members, from {@link #attach} on. */
    void intercept(final UnaryOperator<FragmentHandler> before)
    {
        interceptor = before;
    }

    /** To be called right after the launch. From then on, the module's thread owns this object. */
    public void attach(final ConsensusModule module)
    {
        final Object launched = read(module, AGENT);
        final FragmentHandler adapter = (FragmentHandler)read(launched, ADAPTER);
        UnsafeApi.putReference(adapter, ASSEMBLER_OFFSET, new FragmentAssembler(interceptor.apply(adapter)));
        agent.complete(launched);
    }

    /** Returns a thread for the module that waits for {@link #attach}, so that no message passes unseen. */
    Thread newThread(final Runnable module)
    {
        return new Thread(() ->
        {
            agent.join();
            module.run();
        });
    }

    /** Sets the silence that ends a term. The agent reads that timeout from its context only at its start. */
    void setSilenceTimeout(final long timeoutNs)
    {
        UnsafeApi.putLong(agent.join(), TIMEOUT_OFFSET, timeoutNs);
    }

    /** True if the running election has learnt a commit position from its winner. */
    boolean hasCommitPosition()
    {
        return UnsafeApi.getLong(read(agent.join(), ELECTION), COMMIT_OFFSET) != 0;
    }

    /** Returns the winner of the last election that has ended, and before that this member. */
    ClusterMember leader()
    {
        return (ClusterMember)UnsafeApi.getReference(agent.join(), LEADER_OFFSET);
    }

    /**
     * Lets the running election stop waiting for a member, as after an orderly stop of the leader. A winner still needs
     * the votes of a majority of all members. Aeron waits for the member again as soon as it takes part.
     */
    void electWithout(final int memberId)
    {
        final Object election = read(agent.join(), ELECTION);
        if (election != null)
        {
            UnsafeApi.putInt(election, ABSENT_OFFSET, memberId);
        }
    }

    /** Offers a message to another member. The message is dropped if there is no connection. */
    void offer(final DirectBuffer message, final int memberId)
    {
        for (final ClusterMember member : (ClusterMember[])read(agent.join(), MEMBERS))
        {
            final ExclusivePublication publication = member.publication();
            if (member.id() == memberId && publication != null)
            {
                publication.offer(message);
            }
        }
    }

    private static Object read(final Object owner, final Field field)
    {
        return UnsafeApi.getReference(owner, UnsafeApi.objectFieldOffset(field));
    }

    private static Field field(final Class<?> owner, final String name)
    {
        try
        {
            return owner.getDeclaredField(name);
        }
        catch (final NoSuchFieldException ex)
        {
            throw new IllegalStateException("this version of Aeron is not supported", ex);
        }
    }
}
