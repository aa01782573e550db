package io.muster.console.load;

import io.muster.bots.PlayerSimulation;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.load.ScriptStep;
import io.muster.node.error.ErrorCode;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Collects a script for each user of a capture. The scripts are held in memory, so that no player waits for a disk. */
final class CaptureScripts
{
    /** A capture whose scripts need more memory is rejected. */
    private static final long BYTES_MAX = Runtime.getRuntime().maxMemory() / 2;
    /** An estimate for a step without its payload. */
    private static final int STEP_BYTES = 80;

    private final Map<Long, UserScript> users = new LinkedHashMap<>();
    private final double speed;
    private final long durationMaxNs;
    private long firstNs;
    private long atNs;
    private long bytes;

    /** @param durationMaxNs time of the run at which the scripts are cut off. */
    CaptureScripts(final double speed, final long durationMaxNs)
    {
        this.speed = speed;
        this.durationMaxNs = durationMaxNs;
    }

    /** Returns the script of a user, moved to the time of a frame; null if that is after the end of the run. */
    UserScript at(final long timeNs, final long userId)
    {
        firstNs = users.isEmpty() ? timeNs : firstNs;
        final long offsetNs = (long)((timeNs - firstNs) / speed);
        if (offsetNs > durationMaxNs)
        {
            return null;
        }
        atNs = Math.max(atNs, offsetNs);
        return users.computeIfAbsent(userId, (absent) -> new UserScript(atNs, this::onStep)).at(atNs);
    }

    private void onStep(final ScriptStep step)
    {
        bytes += STEP_BYTES + (step.bytes() == null ? 0 : step.bytes().length);
        if (bytes > BYTES_MAX || users.size() >= PlayerSimulation.PLAYERS_MAX)
        {
            throw ErrorCode.CAPTURE_UNPLAYABLE.exception("the capture has too many users or actions; use --seconds " +
                "with less than " + TimeUnit.NANOSECONDS.toSeconds(atNs));
        }
    }

    /**
     * Sets the players, their games and the duration of the run.
     *
     * @throws io.muster.node.error.CodedException CAPTURE_UNPLAYABLE if no user takes a seat.
     */
    void applyTo(final PlayerSimulationSettings settings)
    {
        settings.scripts = users.values().stream().map(UserScript::finish).toList();
        settings.players = users.size();
        settings.durationNs = Math.max(1, atNs);
        settings.games = settings.scripts.stream().flatMap(ScriptStep::games).distinct().toList();
        if (settings.games.isEmpty())
        {
            throw ErrorCode.CAPTURE_UNPLAYABLE.exception("no player takes a seat in the replayed part of the capture");
        }
    }
}
