package io.muster.game.host;

import io.muster.game.crash.CrashCommands;

import java.util.function.Supplier;

/** Sends the reports of crashes to the master. Below their feature level, the master would refuse the whole link. */
final class CrashSender
{
    private static final int FIRST_LEVEL = 5;

    private final Supplier<CrashCommands> crashes;

    private CrashCommands sending;
    private int level;

    /** @param crashes returns the next report, or null. */
    CrashSender(final Supplier<CrashCommands> crashes)
    {
        this.crashes = crashes;
    }

    /** The master converts each event to its feature level, so the version of an event is that level. */
    void onEvent(final int version)
    {
        level = version;
    }

    /** Sends the waiting reports, or drops them below their level. Returns false if the link has no room. */
    boolean send(final MasterPort master)
    {
        sending = sending == null ? crashes.get() : sending;
        while (sending != null && (level < FIRST_LEVEL || sendTo(master)))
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
