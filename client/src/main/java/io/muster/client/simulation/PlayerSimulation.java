package io.muster.client.simulation;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.simulation.games.ArenaStrategy;
import io.muster.client.simulation.games.ConnectFourStrategy;
import io.muster.client.simulation.games.GameStrategy;
import io.muster.client.simulation.games.UnknownGameStrategy;
import io.muster.client.simulation.phase.FaultPhase;
import io.muster.client.simulation.phase.InputLatency;
import org.agrona.collections.LongHashSet;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/**
 * Simulated players of the sample games. All of them run in the thread that calls {@link #poll}. Each checks in, logs
 * in, finds or creates an instance, plays it to the end, and repeats this. It records in a ledger what it was sent.
 * <p>
 * Usage: {@code poll} until the run is long enough, {@link #stopPlaying}, {@code poll} until {@link #isDone}, then
 * {@link #result} and {@link #close}.
 */
public final class PlayerSimulation implements AutoCloseable
{
    /** Maximum number of simulated players in one run. */
    public static final int PLAYERS_MAX = 100_000;

    /** Games whose rules the players know. */
    public static final List<String> KNOWN_GAMES = List.of("connect-four", "arena");

    /** Each check visits all players, which costs more than their messages if it is done at each call. */
    private static final long PLAY_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final PlayerSimulationSettings settings;
    private final Client client;
    private final Random random;
    private final PlayerMetrics metrics = new PlayerMetrics();
    private final GameResults results = new GameResults();
    private final List<SimulatedPlayer> players = new ArrayList<>();
    private final List<RequestLoadPlayer> loadPlayers = new ArrayList<>();
    private final List<Ledger> ledgers = new ArrayList<>();
    private long nowNs;
    private long startNs;
    private long playedNs;
    private int started;
    private boolean isStarted;
    private boolean isStopping;

    /** @throws IllegalArgumentException if a setting is out of range. */
    public PlayerSimulation(final PlayerSimulationSettings settings)
    {
        require(settings.players >= 1 && settings.players <= PLAYERS_MAX, "players must be 1 to 100,000");
        require(!settings.games.isEmpty(), "games must contain at least one game");
        require(settings.loginsPerSecond >= 1, "loginsPerSecond must be at least 1");
        require(settings.thinkMinNs >= 0 && settings.thinkMinNs <= settings.thinkMaxNs,
            "thinkMinNs must not be above thinkMaxNs");
        require(settings.moveNs > 0, "moveNs must be above 0");
        require(settings.requestLoadPlayers >= 0 && settings.requestLoadPlayers <= PLAYERS_MAX,
            "passers must be 0 to 100,000");
        this.settings = settings;
        random = new Random(settings.seed);
        final ClientSettings clientSettings = new ClientSettings();
        clientSettings.sessionNodes = settings.sessionNodes;
        client = new Client(clientSettings);
        // Short, since a name has at most 16 characters.
        final String run = Long.toString(settings.seed & 0x3FFFFFFF, Character.MAX_RADIX);
        for (int i = 0; i < settings.players; i++)
        {
            final String name = "bot-" + run + "-" + i;
            final Ledger ledger = new Ledger(name, metrics, settings.graceNs, isTimed(i));
            ledgers.add(ledger);
            players.add(new SimulatedPlayer(name, client, this, playOf(i), ledger));
        }
        for (int i = 0; i < settings.requestLoadPlayers; i++)
        {
            final String name = "req-" + run + "-" + i;
            final Ledger ledger = new Ledger(name, metrics, settings.graceNs, false);
            ledgers.add(ledger);
            loadPlayers.add(new RequestLoadPlayer(name, client, this, settings.requestPauseNs, ledger));
        }
    }

    /**
     * Runs one cycle of all players. Never blocks.
     *
     * @param nowNs the time of {@link System#nanoTime}; must not go back.
     * @return the amount of work; after 0 the caller may {@link #await} a message.
     */
    public int poll(final long nowNs)
    {
        if (!isStarted)
        {
            isStarted = true;
            startNs = nowNs;
            playedNs = nowNs;
        }
        this.nowNs = nowNs;
        metrics.onPoll(nowNs);
        return client.poll(nowNs) + startPlayers() + play();
    }

    /** Blocks until a player receives a message, or for a millisecond. */
    public void await()
    {
        client.await(1);
    }

    /** Reports that a process was killed now. Waits that overlap the next 15 seconds count for {@code controlGapMs}. */
    public void onProcessKilled(final long nowNs)
    {
        metrics.onKilled(nowNs);
    }

    /** Returns the longest wait for a control reply around each call of {@link #onProcessKilled}, in milliseconds. */
    public long[] controlGapsMs()
    {
        return metrics.controlGapsMs();
    }

    /** Starts another phase of the run. The round trips of inputs are measured for each. */
    public void startPhase(final FaultPhase phase, final long nowNs)
    {
        metrics.phases().change(phase, nowNs);
    }

    /** Returns the round trips of the inputs that were sent in a phase. */
    public InputLatency inputLatency(final FaultPhase phase)
    {
        return metrics.phases().latency(phase);
    }

    /** Starts no more games, finishes the running ones, and logs all players out. */
    public void stopPlaying()
    {
        if (!isStopping)
        {
            isStopping = true;
            final long leaveAtNs = nowNs + settings.finishMaxNs;
            players.forEach((player) -> player.stop(leaveAtNs));
            loadPlayers.forEach(RequestLoadPlayer::stop);
        }
    }

    /** True if, after {@link #stopPlaying}, all players have logged out or given up. */
    public boolean isDone()
    {
        return isStopping && players.stream().allMatch(SimulatedPlayer::isDone) &&
            loadPlayers.stream().allMatch(RequestLoadPlayer::isDone);
    }

    /** Returns the present state. Rates and round trips cover the time since the last call. */
    public SimulationProgress progress(final long nowNs)
    {
        final LongHashSet instances = new LongHashSet();
        int attached = 0;
        for (final SimulatedPlayer player : players)
        {
            attached += player.isAttached() ? 1 : 0;
            if (player.instanceId() != 0)
            {
                instances.add(player.instanceId());
            }
        }
        return metrics.progress(attached, instances.size(), results.finished(), nowNs);
    }

    /** Returns the result of the run so far. The verdict is final once {@link #isDone} is true. */
    public PlayerSimulationResult result()
    {
        players.forEach(SimulatedPlayer::closeWaits);
        loadPlayers.forEach(RequestLoadPlayer::closeWaits);
        return new Verdict(settings, ledgers, results).result(metrics);
    }

    /** Closes all connections without a logout. */
    @Override
    public void close()
    {
        client.close();
    }

    long nowNs()
    {
        return nowNs;
    }

    Random random()
    {
        return random;
    }

    PlayerMetrics measures()
    {
        return metrics;
    }

    GameResults results()
    {
        return results;
    }

    boolean hasQueue(final String game)
    {
        return settings.queues.contains(game);
    }

    /** Starts as many players as the login rate allows. */
    private int startPlayers()
    {
        final double seconds = (nowNs - startNs) / (double)TimeUnit.SECONDS.toNanos(1);
        final int due = (int)Math.min(players.size(), 1 + seconds * settings.loginsPerSecond);
        final int before = started;
        while (!isStopping && started < due)
        {
            players.get(started++).start();
        }
        return started - before;
    }

    private int play()
    {
        if (nowNs - playedNs >= PLAY_EVERY_NS)
        {
            playedNs = nowNs;
            for (int i = 0; i < players.size(); i++)
            {
                players.get(i).poll(nowNs);
            }
            for (int i = 0; i < loadPlayers.size(); i++)
            {
                loadPlayers.get(i).poll(nowNs);
            }
        }
        return 0;
    }

    /**
     * True if the round trips of a player count. A game with unknown rules may not reply to an input, and the time to
     * its next output is then no latency. It counts only if no known game is played.
     */
    private boolean isTimed(final int index)
    {
        return KNOWN_GAMES.contains(settings.games.get(index % settings.games.size())) ||
            settings.games.stream().noneMatch(KNOWN_GAMES::contains);
    }

    private GameStrategy playOf(final int index)
    {
        final String game = settings.games.get(index % settings.games.size());
        return switch (game)
        {
            case "connect-four" -> new ConnectFourStrategy(random, settings.thinkMinNs, settings.thinkMaxNs);
            case "arena" -> new ArenaStrategy(random, settings.moveNs);
            default -> new UnknownGameStrategy(game, settings.inputs, random, settings.thinkMinNs);
        };
    }

    private static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }
}
