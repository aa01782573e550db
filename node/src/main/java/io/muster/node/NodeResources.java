package io.muster.node;

import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.AgentTerminationException;
import org.agrona.concurrent.IdleStrategy;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/**
 * The resources that a node has opened. They are closed in the reverse order, so that each one can still use those that
 * were opened before it. Owned by the main thread.
 */
public final class NodeResources implements AutoCloseable
{
    private static final int ABANDON_AFTER_MS = 1_000;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    /** Adds a resource, which is closed with the others, and returns it. */
    public <T extends AutoCloseable> T add(final T resource)
    {
        opened.addFirst(resource);
        return resource;
    }

    /**
     * Runs an agent on its own thread until the resources are closed.
     *
     * @param onFailure receives exceptions of the agent.
     */
    public void run(final Agent agent, final IdleStrategy idleStrategy, final ErrorHandler onFailure)
    {
        AgentRunner.startOnThread(add(new AgentRunner(idleStrategy, onFailure, null, agent)));
    }

    /**
     * Runs an agent that may call code which never returns. If the agent does not stop in time, its thread is
     * abandoned, so the agent must not use the other resources.
     */
    public void runAbandonable(
        final Agent agent, final IdleStrategy idleStrategy, final ErrorHandler onFailure, final ThreadFactory threads)
    {
        final AgentRunner runner = new AgentRunner(idleStrategy, onFailure, null, agent);
        opened.addFirst(() -> abandon(runner));
        AgentRunner.startOnThread(runner, threads);
    }

    /** Closes all resources, even if some of them throw; the first exception is thrown at the end. */
    @Override
    public void close()
    {
        final List<AutoCloseable> toClose = List.copyOf(opened);
        opened.clear();
        CloseHelper.closeAll(toClose);
    }

    private static void abandon(final AgentRunner runner)
    {
        try
        {
            runner.close(ABANDON_AFTER_MS, (thread) ->
            {
                throw new AgentTerminationException(thread.getName() + " does not stop");
            });
        }
        catch (final AgentTerminationException ex)
        {
            System.err.println("muster: " + ex.getMessage() + " and is abandoned");
        }
    }
}
