package io.muster.master.election;

import io.aeron.cluster.ConsensusModule;
import org.agrona.UnsafeApi;

import java.lang.reflect.Field;
import java.util.function.LongConsumer;

/**
 * Sets the silence of the leader or of its followers after which a running consensus module ends a term. Aeron's agent
 * copies that timeout from the context at its start and has no setter, so this class writes the agent's field. With a
 * version of Aeron that lacks the field, no master starts.
 */
public final class SilenceTimeout implements LongConsumer
{
    private static final Field AGENT = field(ConsensusModule.class, "conductor");
    private static final long TIMEOUT_OFFSET =
        UnsafeApi.objectFieldOffset(field(AGENT.getType(), "leaderHeartbeatTimeoutNs"));

    private volatile Object agent;

    /** Until this call, the module has the configured timeout. */
    public void applyTo(final ConsensusModule module)
    {
        agent = UnsafeApi.getReference(module, UnsafeApi.objectFieldOffset(AGENT));
    }

    /** To be called on the module's thread. */
    @Override
    public void accept(final long timeoutNs)
    {
        if (agent != null)
        {
            UnsafeApi.putLong(agent, TIMEOUT_OFFSET, timeoutNs);
        }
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
