package io.muster.game.instance;

import io.muster.game.runner.GameRunner;

/**
 * Decides when the master gets the description of one instance. A change of the lock or the listing is sent at once,
 * since it decides who is admitted. A game that changes its attributes or its label at every tick causes one command a
 * second. A description that finds no room is sent at a later call.
 */
final class RoomReports
{
    private final long instanceId;
    private final GameRunner runner;
    private final InstanceHost host;
    private boolean isSpectatorsMaxUnsent;
    private long nextTick;

    RoomReports(final long instanceId, final GameRunner runner, final InstanceHost host)
    {
        this.instanceId = instanceId;
        this.runner = runner;
        this.host = host;
        isSpectatorsMaxUnsent = runner.placesMax() > runner.setup().seatsMax();
    }

    /** Sends the description at the next call, whatever the master has been sent. */
    void markUnsent()
    {
        isSpectatorsMaxUnsent = true;
    }

    /** Sends the description if the master needs it to admit or refuse users. */
    void sendAccess()
    {
        if (isSpectatorsMaxUnsent || runner.room().isAccessChanged())
        {
            send();
        }
    }

    /** Sends the description if it has changed, and the last such change was sent at least a second ago. */
    void sendChanges(final long tick)
    {
        if (tick >= nextTick && (runner.stage().description().isChanged() || runner.room().isChanged()) && send())
        {
            nextTick = tick + runner.setup().type().ticksPerSecond();
        }
    }

    private boolean send()
    {
        final boolean isSent = host.master().describe(instanceId, runner);
        if (isSent)
        {
            runner.room().markSent();
            isSpectatorsMaxUnsent = false;
        }
        return isSent;
    }
}
