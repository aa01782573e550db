package io.muster.console.load;

import io.muster.client.simulation.PlayerSimulation;
import io.muster.client.simulation.PlayerSimulationSettings;
import io.muster.client.simulation.load.ScriptAction;
import io.muster.client.simulation.load.ScriptStep;
import io.muster.node.error.ErrorCode;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Collects a script for each user of a capture. The scripts are held in memory, so that no player waits for a disk. */
public final class CaptureScripts
{
    /** A capture with more frames of players is rejected. */
    private static final int STEPS_MAX = 5_000_000;

    private final Map<Long, UserScript> users = new LinkedHashMap<>();
    private final double speed;
    private final long durationMaxNs;
    private long firstNs;
    private long atNs;
    private int steps;

    /** @param durationMaxNs time of the run at which the scripts are cut off. */
    public CaptureScripts(final double speed, final long durationMaxNs)
    {
        this.speed = speed;
        this.durationMaxNs = durationMaxNs;
    }

    /** Returns the script of a user, moved to the time of a frame; null if that is after the end of the run. */
    public UserScript at(final long timeNs, final long userId)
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

    private void onStep()
    {
        if (++steps > STEPS_MAX || users.size() >= PlayerSimulation.PLAYERS_MAX)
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
    public void applyTo(final PlayerSimulationSettings settings)
    {
        settings.scripts = users.values().stream().map(UserScript::finish).toList();
        settings.players = users.size();
        settings.durationNs = Math.max(1, atNs);
        settings.games = settings.scripts.stream().flatMap(List::stream)
            .filter((step) -> step.action() == ScriptAction.SEAT).map(ScriptStep::gameType).distinct().toList();
        if (settings.games.isEmpty())
        {
            throw ErrorCode.CAPTURE_UNPLAYABLE.exception("no player takes a seat in the replayed part of the capture");
        }
    }
}
