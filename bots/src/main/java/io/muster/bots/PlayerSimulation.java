package io.muster.bots;

import io.muster.bots.account.CoinCounts;
import io.muster.bots.games.ArenaStrategy;
import io.muster.bots.games.ConnectFourStrategy;
import io.muster.bots.games.GameStrategy;
import io.muster.bots.games.UnknownGameStrategy;
import io.muster.bots.load.InputPacer;
import io.muster.bots.load.InputTimer;
import io.muster.bots.load.LoadCount;
import io.muster.bots.load.LoadProfile;
import io.muster.bots.load.ScriptStep;
import io.muster.bots.phase.FaultPhase;
import io.muster.bots.phase.InputLatency;
import io.muster.bots.social.Community;
import io.muster.bots.social.CommunitySettings;
import io.muster.bots.social.SocialPlayer;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerState;
import io.muster.codecs.RefusalCode;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.LongHashSet;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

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

    /** The samples that are played only on request: they need a character, or repeat another sample. */
    public static final List<String> UNPLAYED_SAMPLES = List.of("hero-hall", "realm", "typed-arena");

    /** Each check visits all players, which costs more than their messages if it is done at each call. */
    private static final long PLAY_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(5);

    /** With a schedule, the time until the next check is a part of each round trip. */
    private static final long SCHEDULE_EVERY_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SECOND_NS = TimeUnit.SECONDS.toNanos(1);
    /** The first handshake of TLS takes seconds on a busy machine, but a node may also be unreachable. */
    private static final long CONNECT_NS = 15 * SECOND_NS;
    /** The longest wait for a game of two players. */
    private static final long PAIR_NS = 60 * SECOND_NS;

    /** The instances of this run by their ids in the scripts. */
    final Long2LongHashMap scriptInstances = new Long2LongHashMap(0);
    /** True once a player has got a seat, or a refusal. */
    boolean hasFirstReply;

    private final PlayerSimulationSettings settings;
    private final Client client;
    private final Random random;
    private final PlayerMetrics metrics = new PlayerMetrics();
    private final GameResults results = new GameResults();
    private final List<ProfilePlayer> players = new ArrayList<>();
    private final List<RequestLoadPlayer> loadPlayers = new ArrayList<>();
    private final List<Ledger> ledgers = new ArrayList<>();
    private final List<ScriptedPlayer> scriptedPlayers = new ArrayList<>();
    private final List<Player> connections = new ArrayList<>();
    private final Map<String, Boolean> isSample = new HashMap<>();
    /** Null unless the players are social. */
    private final Community community;
    private long intervalEpochS;
    private long intervalEndNs;
    private long replacements;
    private int storms;
    private long nowNs;
    private long startNs;
    private boolean hasPair;
    private long playedNs;
    private int started;
    private boolean isStarted;
    private boolean isStopping;

    /** @throws IllegalArgumentException if a setting is out of range. */
    public PlayerSimulation(final PlayerSimulationSettings settings)
    {
        require(settings.players >= 1 && settings.players <= PLAYERS_MAX, "players must be 1 to 100,000");
        require(settings.bots != null || !settings.games.isEmpty(), "games must contain at least one game");
        require(settings.loginsPerSecond >= 1, "loginsPerSecond must be at least 1");
        require(settings.thinkMinNs >= 0 && settings.thinkMinNs <= settings.thinkMaxNs,
            "thinkMinNs must not be above thinkMaxNs");
        require(settings.moveNs > 0, "moveNs must be above 0");
        require(settings.requestLoadPlayers >= 0 && settings.requestLoadPlayers <= PLAYERS_MAX,
            "passers must be 0 to 100,000");
        require(settings.durationNs > 0, "durationNs must be above 0");
        require(settings.inputsPerSecond >= 0, "inputsPerSecond must not be negative");
        require(settings.scripts.isEmpty() || settings.scripts.size() == settings.players,
            "scripts must be as many as players");
        require(!settings.isSocial || settings.hasAccounts && settings.profile != LoadProfile.SOAK,
            "social players need accounts, and stay for the whole run");
        require(settings.channelRate >= 1, "channelRate must be at least 1");
        require(settings.channelReaders >= 0 && settings.channelReaders <= PLAYERS_MAX,
            "channelReaders must be 0 to 100,000");
        this.settings = settings;
        random = new Random(settings.seed);
        final ClientSettings clientSettings = new ClientSettings();
        clientSettings.sessionNodes = settings.sessionNodes;
        clientSettings.tls = settings.tls;
        clientSettings.datagrams = settings.datagrams;
        clientSettings.seed = 2 * settings.seed + 1; // Never 0, and other choices than those of the players.
        client = new Client(clientSettings);
        // Short, since a name has at most 16 characters.
        final String run = Long.toString(settings.seed & 0x3FFFFFFF, Character.MAX_RADIX);
        community = settings.isSocial ? communityOf(run) : null;
        for (int i = 0; i < settings.players; i++)
        {
            addPlayer("bot-" + run + "-" + i, i);
        }
        for (int i = 0; i < settings.requestLoadPlayers; i++)
        {
            final String name = "req-" + run + "-" + i;
            final Ledger ledger = new Ledger(name, metrics, settings.graceNs, false);
            ledgers.add(ledger);
            loadPlayers.add(new RequestLoadPlayer(name, client, this, settings.requestPauseNs, ledger));
        }
    }

    private Community communityOf(final String run)
    {
        final Ledger ofReaders = new Ledger("readers", metrics, settings.graceNs, false);
        ledgers.add(ofReaders);

        return new Community(new CommunitySettings(run, settings.channelRate, settings.channelReaders,
            settings.loginsPerSecond, settings.durationNs, hasQueue(Community.ARENA)),
            client, random, ofReaders::addProblem).expecting(this::expects);
    }

    private void addPlayer(final String name, final int index)
    {
        final Ledger ledger = new Ledger(name, metrics, settings.graceNs, settings.bots != null || isTimed(index));
        ledgers.add(ledger);
        if (!settings.scripts.isEmpty())
        {
            scriptedPlayers.add(new ScriptedPlayer(name, client, this, settings.scripts.get(index), ledger));
            connections.add(scriptedPlayers.get(index).player);
        }
        else if (settings.bots != null)
        {
            final BotPlayer bot = new BotPlayer(name, index, settings.bots, client, this, ledger);
            players.add(bot);
            connections.add(bot.player);
        }
        else
        {
            final SimulatedPlayer next = new SimulatedPlayer(name, client, this, playOf(index, ledger.inputs), ledger);
            players.add(next);
            connections.add(next.player);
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
            final Instant now = Instant.now();
            intervalEpochS = now.getEpochSecond();
            intervalEndNs = nowNs + SECOND_NS - now.getNano();
        }
        this.nowNs = nowNs;
        metrics.onPoll(nowNs);
        if (community != null)
        {
            community.onTime(nowNs, isStopping);
        }
        while (nowNs - intervalEndNs >= 0)
        {
            endInterval();
        }
        return client.poll(nowNs) + followProfile() + play();
    }

    private void endInterval()
    {
        intervalEndNs += SECOND_NS;
        if (settings.intervals != null && isStarted)
        {
            settings.intervals.accept(metrics.load.take(intervalEpochS++, connections));
        }
    }

    /** Blocks until a player receives a message, or for a millisecond. */
    public void await()
    {
        client.await(1);
    }

    /** True if the players of the request load all wait for the master. */
    boolean isMasterAway()
    {
        return !loadPlayers.isEmpty() && loadPlayers.stream().allMatch(RequestLoadPlayer::isStalled);
    }

    boolean gapsSpanReconnects()
    {
        return settings.gapsSpanReconnects;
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

    /** Returns the longest time without outputs at each call of {@link #onProcessKilled}, in milliseconds. */
    public long[] playGapsMs()
    {
        return metrics.playGapsMs();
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

    /** Returns the longest wait of an input of a phase behind which its player has sent another input. */
    public long longestStallNs(final FaultPhase phase)
    {
        return metrics.phases().longestStallNs(phase);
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

    /** True while a stop would make the run void: the players still connect, or wait for their first game. */
    public boolean isBeginning()
    {
        return lacksPair() || !hasFirstReply && (players.stream().anyMatch(ProfilePlayer::isEntering) ||
            nowNs - startNs < CONNECT_NS && connections.stream().map(Player::state)
            .anyMatch((state) -> state == PlayerState.WAITING || state == PlayerState.CONNECTING));
    }

    /** A result counts only if a second player confirms it. */
    private boolean lacksPair()
    {
        if (hasPair || settings.gamesMin == 0 || settings.players < 2 || nowNs - startNs >= PAIR_NS ||
            players.stream().allMatch(ProfilePlayer::isDone))
        {
            return false;
        }
        final long[] seats = connections.stream().mapToLong(Player::instanceId).filter((id) -> id != 0).toArray();
        hasPair = LongStream.of(seats).distinct().count() < seats.length;

        return !hasPair;
    }

    /** True if, after {@link #stopPlaying}, all players have logged out or given up. Scripts may end earlier. */
    public boolean isDone()
    {
        final boolean mayEnd = isStopping ||
            settings.bots != null && (settings.profile == LoadProfile.STEADY || settings.profile == LoadProfile.RAMP);
        return mayEnd && players.stream().allMatch(ProfilePlayer::isDone) &&
            loadPlayers.stream().allMatch(RequestLoadPlayer::isDone) &&
            scriptedPlayers.stream().allMatch(ScriptedPlayer::isDone) && (community == null || community.isDone());
    }

    /** Returns the present state. Rates and round trips cover the time since the last call. */
    public SimulationProgress progress(final long nowNs)
    {
        final LongHashSet instances = new LongHashSet();
        int attached = 0;
        for (final Player player : connections)
        {
            attached += player.state() == PlayerState.ATTACHED ? 1 : 0;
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
        players.forEach(ProfilePlayer::closeWaits);
        loadPlayers.forEach(RequestLoadPlayer::closeWaits);
        return new Verdict(settings, ledgers, results).result(
            metrics, players.stream().map(ProfilePlayer::coins).reduce(CoinCounts.NONE, CoinCounts::plus),
            community == null ? null : community.counts);
    }

    /** Ends the last interval, and closes all connections without a logout. */
    @Override
    public void close()
    {
        endInterval();
        players.forEach(ProfilePlayer::close);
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

    /** Returns null unless the players are social. */
    SocialPlayer socialOf(final Player player, final String game, final Ledger ledger)
    {
        return community == null ? null : community.add(player, game, ledger::addProblem);
    }

    long timeoutNs()
    {
        return settings.timeoutNs;
    }

    boolean hasAccounts()
    {
        return settings.hasAccounts;
    }

    /** True if a refusal follows from an outage of the store that the settings announce. */
    boolean expects(final RefusalCode code)
    {
        return settings.mayLackDatabases && ExpectedRefusals.withoutDatabase(code) ||
            settings.mayLackGameNodes && code == RefusalCode.SAVE_PENDING ||
            settings.mayLackWorldNodes && code == RefusalCode.NO_WORLD_NODE ||
            settings.mayTimeOutCalls && code == RefusalCode.CALL_TIMED_OUT;
    }

    boolean hasQueue(final String game)
    {
        return settings.queues.contains(game);
    }

    private int followProfile()
    {
        if (isStopping || players.isEmpty())
        {
            return 0;
        }
        final double progress = (nowNs - startNs) / (double)settings.durationNs;
        if (storms < settings.profile.stormsAt(progress))
        {
            storms++;
            metrics.load.count(LoadCount.STORMS);
            players.forEach(ProfilePlayer::reconnect);
        }
        final int work = adjustPlayers(settings.profile.playersAt(progress, players.size()));
        while (replacements < settings.profile.replacementsAt(progress, players.size(), settings.durationNs))
        {
            players.get((int)(replacements++ % started)).stop(nowNs + settings.finishMaxNs);
        }
        return work;
    }

    /** Starts as many players as the login rate allows, and stops those that are too many. */
    private int adjustPlayers(final int wanted)
    {
        final double seconds = (nowNs - startNs) / (double)SECOND_NS;
        final int due = (int)Math.min(wanted, 1 + seconds * settings.loginsPerSecond);
        final int work = Math.abs(due - started);
        while (started < due)
        {
            players.get(started++).start();
        }
        while (started > due)
        {
            players.get(--started).stop(nowNs);
        }
        return work;
    }

    private int play()
    {
        final boolean isScheduled = settings.inputsPerSecond > 0 || !scriptedPlayers.isEmpty() || settings.bots != null;
        if (nowNs - playedNs >= (isScheduled ? SCHEDULE_EVERY_NS : PLAY_EVERY_NS))
        {
            playedNs = nowNs;
            for (int i = 0; i < players.size(); i++)
            {
                if (settings.profile == LoadProfile.SOAK && !isStopping && players.get(i).isDone())
                {
                    players.get(i).start();
                }
                players.get(i).poll(nowNs);
            }
            for (int i = 0; i < scriptedPlayers.size(); i++)
            {
                scriptedPlayers.get(i).poll(startNs, nowNs);
            }
            for (int i = 0; i < loadPlayers.size(); i++)
            {
                loadPlayers.get(i).poll(nowNs);
            }
        }
        if (community != null)
        {
            community.poll();
        }
        return 0;
    }

    /**
     * True if the round trips of a player count. A game with unknown rules may not reply to an input, and the time to
     * its next output is then no latency. It counts only if no known game is played.
     */
    private boolean isTimed(final int index)
    {
        final Stream<String> played = settings.scripts.isEmpty() ?
            Stream.of(settings.games.get(index % settings.games.size())) :
            ScriptStep.games(settings.scripts.get(index));
        return played.allMatch(KNOWN_GAMES::contains) || settings.games.stream().noneMatch(KNOWN_GAMES::contains);
    }

    private GameStrategy playOf(final int index, final InputTimer timer)
    {
        final double rate = settings.inputsPerSecond;
        final String game = settings.games.get(index % settings.games.size());
        return switch (game)
        {
            case "connect-four" -> new ConnectFourStrategy(random, settings.thinkMinNs, settings.thinkMaxNs);
            case "arena" -> new ArenaStrategy(random, new InputPacer(timer, random, settings.moveNs, rate));
            default -> unknownPlayOf(game, timer);
        };
    }

    GameStrategy unknownPlayOf(final String game, final InputTimer timer)
    {
        return new UnknownGameStrategy(game, settings.inputs, random,
            new InputPacer(timer, random, settings.thinkMinNs, settings.inputsPerSecond));
    }

    /** The first player who sees a game decides for all, so that a broken output of a sample remains an error. */
    boolean isSample(final String game, final boolean looksLikeSample)
    {
        isSample.putIfAbsent(game, looksLikeSample);
        if (settings.games.stream().filter(KNOWN_GAMES::contains).noneMatch((it) -> isSample.getOrDefault(it, true)))
        {
            settings.gamesMin = 0;
        }
        return isSample.get(game);
    }

    private static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }
}
