package io.muster.game.host;

import io.muster.game.crash.CrashCommands;

import java.util.function.Supplier;

/** Sends the reports of crashes to the master. */
final class CrashSender
{
    private final Supplier<CrashCommands> crashes;

    private CrashCommands sending;

    /** @param crashes returns the next report, or null. */
    CrashSender(final Supplier<CrashCommands> crashes)
    {
        this.crashes = crashes;
    }

    /** Sends the waiting reports. Returns false if the link has no room. */
    boolean send(final MasterPort master)
    {
        sending = sending == null ? crashes.get() : sending;
        while (sending != null && sendTo(master))
        {
            sending = crashes.get();
        }
        return sending == null;
    }

    private boolean sendTo(final MasterPort master)
    {
        return sending.send((command) -> master.send(command, 0, command.capacity()));
    }
}
