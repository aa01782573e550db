package io.muster.bots;

import io.muster.bots.bot.BotRun;
import io.muster.bots.load.LoadInterval;
import io.muster.bots.load.LoadProfile;
import io.muster.bots.load.ScriptStep;
import io.muster.client.SessionNode;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLContext;

/** The settings of a {@link PlayerSimulation}, which reads them once in its constructor. */
public final class PlayerSimulationSettings
{
    /** Initial session nodes, at least one. The full list is requested from them. */
    public List<SessionNode> sessionNodes = List.of();

    /** As {@link io.muster.client.ClientSettings#tls}. */
    public SSLContext tls;
    /** As {@link io.muster.client.ClientSettings#datagrams}. */
    public boolean datagrams = true;

    /** Simulated players, 1 to 100,000. */
    public int players = 200;

    /** Games to play, assigned to the players in turn. Players know {@code connect-four} and {@code arena}. */
    public List<String> games = List.of("connect-four", "arena");
    /** Games whose players get their seats from the queue of the same name. The others find or create instances. */
    public List<String> queues = List.of();

    /** True if the players log in to new guest accounts, and check the coins that the sample games grant them. */
    public boolean hasAccounts;

    /** True if the players form guilds and parties, chat, and check their scores. Needs {@link #hasAccounts}. */
    public boolean isSocial;

    /** Messages a second that social players write to their common channel; each player at most one in two seconds. */
    public int channelRate = 2;

    /** Additional visitors that read the common channel. With any, one more floods it in the second half of the run. */
    public int channelReaders;

    /** True if a database may be away during the run, so that logins, joins and reads may be refused for that. */
    public boolean mayLackDatabases;
    /** True if a game node may be away with the last writes of a game, so that the next game must wait for them. */
    public boolean mayLackGameNodes;

    /** Texts that players send as inputs in an unknown game; if empty, numbers from 0 to 99. */
    public List<String> inputs = List.of();

    /** Shortest time before a move in Connect Four. */
    public long thinkMinNs = TimeUnit.MILLISECONDS.toNanos(100);

    /** Longest time before a move in Connect Four. */
    public long thinkMaxNs = TimeUnit.MILLISECONDS.toNanos(400);

    /** Shortest time between two moves in the arena; the longest is twice that. */
    public long moveNs = TimeUnit.MILLISECONDS.toNanos(50);

    /** Additional players that only create instances and leave them, to generate a load of requests. */
    public int requestLoadPlayers;

    /** Pause of such a player after each reply. */
    public long requestPauseNs = TimeUnit.MILLISECONDS.toNanos(20);

    /** Logins per second at the start, so that many players do not log in at once. */
    public int loginsPerSecond = 500;

    /** Grace time of the master. A user that is deleted earlier counts as lost. 0: users may end at any time. */
    public long graceNs = TimeUnit.SECONDS.toNanos(15);

    /** Time after {@link PlayerSimulation#stopPlaying} in which games may finish; players leave the others then. */
    public long finishMaxNs = TimeUnit.SECONDS.toNanos(60);

    /** True if all world nodes may be away, so that NO_WORLD_NODE is no error. */
    public boolean mayLackWorldNodes;

    /** True if the nodes may be so slow that the SDK gives a call up, so that CALL_TIMED_OUT is no error. */
    public boolean mayTimeOutCalls;

    /** True if a gap of play goes on while its player reconnects, as after the loss of a front node. */
    public boolean gapsSpanReconnects;

    /** Time after which a player that gets no reply and no output reports an error. */
    public long timeoutNs = TimeUnit.SECONDS.toNanos(60);

    /** Minimum number of finished games for a valid run. Must be 0 for games without known rules. */
    public int gamesMin = 1;

    /** Behaviour of the players over the run. */
    public LoadProfile profile = LoadProfile.STEADY;

    /** Planned time until {@link PlayerSimulation#stopPlaying}, over which the profile is stretched. */
    public long durationNs = TimeUnit.MINUTES.toNanos(1);

    /** Inputs a second of each seated player in an open loop, except in Connect Four; 0: random pauses. */
    public double inputsPerSecond;

    /** A script for each player, or none if they play by themselves. A player follows its script to the end. */
    public List<List<ScriptStep>> scripts = List.of();

    /** The script of a studio that all players follow with guest accounts, instead of {@link #games}; or null. */
    public BotRun bots;

    /** Receives the measurements of each second on the polling thread, and must not block; or null. */
    public Consumer<LoadInterval> intervals;

    /** Seed of all random choices. */
    public long seed = 1;
}
