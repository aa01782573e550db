package io.muster.node.thread;

import org.agrona.concurrent.Agent;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs the media driver while a client of Aeron waits for a reply, in the two forms that the clients accept. Threads
 * other than the driver's own only wait.
 */
record DriverWait(DutyCycle dutyCycle) implements Agent, IdleStrategy
{
    @Override
    public int doWork()
    {
        return dutyCycle.runDriver();
    }

    @Override
    public String roleName()
    {
        return "driver-wait";
    }

    @Override
    public void idle(final int workCount)
    {
        dutyCycle.runDriver();
    }

    @Override
    public void idle()
    {
        dutyCycle.runDriver();
    }

    @Override
    public void reset()
    {
        // Each wait is equally short.
    }
}
