package io.muster.failover.simulation.player;

import io.muster.failover.simulation.game.GameAction;
import io.muster.failover.simulation.game.SentBeforeClosedArrives;
import io.muster.failover.simulation.node.SimulatedGames;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.runtime.SeededRandom;
import io.muster.failover.simulation.runtime.SimulationScheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongPredicate;

/** All simulated players. A random number selects the next step of one, so that a plan can be shortened. */
public final class SimulatedPlayers
{
    private static final long MS = 1_000_000L;
    private static final long RETURN_NS = 300 * MS;
    private static final int CHOICES = 100;
    private static final int UNREADY_ONE_IN = 16;
    private static final int RECONNECTS_PER_MILLE = 20;
    private static final int QUITS_PER_MILLE = 150;
    private static final long QUIT_MAX_NS = 1_000 * MS;
    /** The approximate duration of a login: some players quit before it ends. */
    private static final long LOGIN_NS = 30 * MS;

    private final SimulationScheduler schedule;
    private final SeededRandom random;
    private final List<SimulatedSessionNode> nodes;
    private final List<SimulatedPlayer> players = new ArrayList<>();
    private final List<Function<SimulatedPlayer, PlayerFacet>> facets = new ArrayList<>();
    private final PlayerFrames frames;
    private final int featurePercent;
    private int quitting;
    private boolean usesRooms = true;

    /**
     * @param nodes          session nodes that players connect to.
     * @param featurePercent share of the steps that go to facets, if there are any.
     * @param isUser         true for the id of a user that the leading master has.
     */
    public SimulatedPlayers(
        final SimulationScheduler schedule, final SeededRandom random, final List<SimulatedSessionNode> nodes,
        final int count, final int featurePercent, final SentBeforeClosedArrives arrivals, final LongPredicate isUser)
    {
        this.featurePercent = featurePercent;
        this.schedule = schedule;
        this.random = random;
        this.nodes = nodes;
        frames = new PlayerFrames(schedule, nodes, arrivals, isUser);
        for (int i = 0; i < count; i++)
        {
            final int name = i % 10 == 9 ? i - 1 : i; // Some players log in with the name of another.
            players.add(new SimulatedPlayer(i, "player-" + name, frames));
        }
    }

    /** Gives every player the facet of a feature, also the players that are added later. */
    public void addFacet(final Function<SimulatedPlayer, PlayerFacet> facet)
    {
        facets.add(facet);
        players.forEach((player) -> player.facets().add(facet.apply(player)));
    }

    /** From now on, the random steps of players neither create nor join a room. */
    public void avoidRooms()
    {
        usesRooms = false;
    }

    /** Adds a player for a script, and connects it. */
    public SimulatedPlayer add()
    {
        final SimulatedPlayer player = new SimulatedPlayer(players.size(), "player-" + players.size(), frames);
        players.add(player);
        facets.forEach((facet) -> player.facets().add(facet.apply(player)));
        player.connect(nodes.get(random.below(nodes.size())));

        return player;
    }

    /** Executes the next step of a player. */
    public void act(final int index, final int roll)
    {
        final SimulatedPlayer player = players.get(index);
        if (player.state() == PlayerState.AWAY)
        {
            connect(player, roll);
        }
        else if (player.state() == PlayerState.IN)
        {
            final SeededRandom step = new SeededRandom(roll);
            if (!facets.isEmpty() && step.below(CHOICES) < featurePercent)
            {
                player.facets().get(step.below(facets.size())).act(step);
            }
            else
            {
                act(player, roll);
            }
        }
    }

    /** Connects a player, rarely to a node that is not ready. */
    private void connect(final SimulatedPlayer player, final int roll)
    {
        final SimulatedSessionNode node = nodes.get(roll % nodes.size());
        if (node.isReady() || roll / nodes.size() % UNREADY_ONE_IN == 0)
        {
            player.connect(node);
        }
    }

    private void act(final SimulatedPlayer player, final int roll)
    {
        final int choice = roll % CHOICES;
        final int rest = roll / CHOICES;
        if (choice < 3)
        {
            player.disconnect();
        }
        else if (choice < 5)
        {
            player.loseConnection();
            connect(player, rest);
        }
        else if (choice < 7 && !player.isWaiting())
        {
            player.logOut();
        }
        else if (choice < 10)
        {
            player.queryUser();
        }
        else if (choice < 13)
        {
            player.resendLatest();
        }
        else if (choice < 17 && player.instanceId() != 0 && !player.isWaiting())
        {
            player.restart();
            connect(player, rest);
        }
        else if (choice < 50 && player.instanceId() != 0)
        {
            player.play(GameAction.of(rest));
        }
        else if (player.isWaiting() && (choice < 70 || player.requests().isFull()))
        {
            player.resend();
        }
        else
        {
            request(player, rest);
        }
    }

    private void request(final SimulatedPlayer player, final int roll)
    {
        final int choice = roll % CHOICES;
        final SimulatedPlayer other = players.get(roll / CHOICES % players.size());
        if (player.instanceId() != 0 && choice < 70 || choice < 3)
        {
            player.leave(player.instanceId() != 0 ? player.instanceId() : other.instanceId());
        }
        else if (usesRooms && other.instanceId() != 0 && choice < 60)
        {
            player.request((requestSeq) -> PlayerRequest.join(requestSeq, other.instanceId()));
        }
        else if (usesRooms)
        {
            final int game = choice == 99 ? SimulatedGames.count() - 1 : roll % 2;
            player.request(
                (requestSeq) -> PlayerRequest.create(requestSeq, SimulatedGames.typeOf(game), roll / 7 % 6));
        }
    }

    /**
     * Executes what depends on time: seated players play, and disconnected players reconnect if they wait for an
     * answer.
     *
     * @param isHealed true after the last fault: then every player sends one last input, and all reconnect.
     */
    public void poll(final boolean isHealed)
    {
        for (final SimulatedPlayer player : players)
        {
            if (isHealed)
            {
                player.playLast();
            }
            else
            {
                play(player);
            }
            player.poll();
            if (player.isRejected())
            {
                player.forget(); // A login by name finds the user while it exists, so it does not exist any more.
            }
            final boolean isWaiting = player.isWaiting() || player.facets().stream().anyMatch(PlayerFacet::isWaiting);
            final boolean isReconnecting = !player.hasQuit() && (isWaiting || isHealed && !player.isRejected());
            if (player.state() == PlayerState.AWAY && isReconnecting && schedule.nowNs() - player.sinceNs() > RETURN_NS)
            {
                player.connect(nodes.get(random.below(nodes.size())));
            }
        }
    }

    /** Sends an input, and sometimes reconnects. */
    private void play(final SimulatedPlayer player)
    {
        player.play(GameAction.NOTHING);
        if (random.perMille(RECONNECTS_PER_MILLE))
        {
            reconnect(player);
        }
    }

    /** Reconnects every player that has a seat. */
    public void reconnectAll()
    {
        players.forEach(this::reconnect);
    }

    private void reconnect(final SimulatedPlayer player)
    {
        if (player.instanceId() != 0 && player.state() == PlayerState.IN)
        {
            disconnect(player);
            connect(player, random.below(CHOICES));
        }
    }

    /** Disconnects a player; the session node notices at once or later. */
    private void disconnect(final SimulatedPlayer player)
    {
        if (random.below(2) == 0)
        {
            player.disconnect();
        }
        else
        {
            player.loseConnection();
        }
    }

    /** Makes some players quit soon after the last fault: the master must notice that they are gone. */
    public void quitSome()
    {
        for (final SimulatedPlayer player : players)
        {
            if (random.perMille(QUITS_PER_MILLE))
            {
                quitting++;
                schedule.schedule(random.between(0, QUIT_MAX_NS), () -> quit(player));
            }
        }
    }

    /** Quits; half of the players log in once more before. */
    private void quit(final SimulatedPlayer player)
    {
        player.quit();
        if (random.below(2) == 0)
        {
            leave(player);
            player.connect(nodes.get(random.below(nodes.size())));
            schedule.schedule(random.between(0, LOGIN_NS), () -> leaveFinally(player));
        }
        else
        {
            leaveFinally(player);
        }
    }

    private void leaveFinally(final SimulatedPlayer player)
    {
        quitting--;
        leave(player);
    }

    private void leave(final SimulatedPlayer player)
    {
        if (player.state() != PlayerState.AWAY)
        {
            disconnect(player);
        }
    }

    /** True while some players have yet to quit. */
    public boolean isAnyQuitting()
    {
        return quitting > 0;
    }

    /** Returns a hash of all frames that players have received, with their times. */
    public long hash()
    {
        return frames.hash();
    }

    public List<SimulatedPlayer> players()
    {
        return players;
    }
}
