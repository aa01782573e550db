package io.muster.node.process;

import io.muster.node.error.CodedException;
import io.muster.node.machine.OpenFileLimit;
import org.agrona.ErrorHandler;

/**
 * A node that {@link NodeProcess} runs. The constructor takes {@link io.muster.node.settings.Settings}, reads all
 * settings of the node and does nothing else, so that they can be checked and printed without a start.
 */
public interface Node extends AutoCloseable
{
    /**
     * Checks the environment, binds the ports and starts the agents. Called once, on the main thread.
     *
     * @param onFailure ends the process if an agent, a driver or a client cannot continue. Any thread may call it.
     * @return the text after {@code ready} on standard output: kind, id, then {@code name=value} pairs.
     * @throws CodedException if the environment does not meet the requirements.
     */
    String start(ErrorHandler onFailure);

    /** True once the start is complete. The main thread polls this after {@link #start}, and then prints its text. */
    default boolean hasStarted()
    {
        return true;
    }

    /** True if no other process can replace this one. It then continues after a pause, which counts for no timeout. */
    default boolean outlastsPauses()
    {
        return false;
    }

    /** Returns the time for {@link #close}, after which the process is halted. */
    default int closeLimitS()
    {
        return NodeProcess.CLOSE_LIMIT_S;
    }

    /** Returns the sockets that the node needs at the limits of its settings. */
    default OpenFileLimit.SocketDemand socketDemand()
    {
        return OpenFileLimit.OF_NODES;
    }

    /**
     * Returns the failure with which the process ends. A node may add what it knows about the cause. Any thread may
     * call this, also while the heap is full.
     *
     * @param thread on which the failure occurred.
     */
    default Throwable explain(final Thread thread, final Throwable failure)
    {
        return failure;
    }

    /** Stops in order: refuses new work, deregisters, and closes all resources. Called once, even without a start. */
    @Override
    void close();
}
