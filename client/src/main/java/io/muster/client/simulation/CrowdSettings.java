package io.muster.client.simulation;

import io.muster.client.SessionNode;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The settings of a {@link Crowd}.
 *
 * @deprecated Use {@link PlayerSimulationSettings}, which describes the fields.
 */
@Deprecated
public final class CrowdSettings
{
    public List<SessionNode> sessionNodes = List.of();
    public int players = 200;
    public List<String> games = List.of("connect-four", "arena");
    public long thinkMinNs = TimeUnit.MILLISECONDS.toNanos(100);
    public long thinkMaxNs = TimeUnit.MILLISECONDS.toNanos(400);
    public long moveNs = TimeUnit.MILLISECONDS.toNanos(50);
    public int passers;
    public long passNs = TimeUnit.MILLISECONDS.toNanos(20);
    public int loginsPerSecond = 500;
    public long graceNs = TimeUnit.SECONDS.toNanos(15);
    public long finishMaxNs = TimeUnit.SECONDS.toNanos(60);
    public int gamesMin = 1;
    public long seed = 1;

    PlayerSimulationSettings convert()
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = sessionNodes;
        settings.players = players;
        settings.games = games;
        settings.thinkMinNs = thinkMinNs;
        settings.thinkMaxNs = thinkMaxNs;
        settings.moveNs = moveNs;
        settings.requestLoadPlayers = passers;
        settings.requestPauseNs = passNs;
        settings.loginsPerSecond = loginsPerSecond;
        settings.graceNs = graceNs;
        settings.finishMaxNs = finishMaxNs;
        settings.gamesMin = gamesMin;
        settings.seed = seed;
        return settings;
    }
}
