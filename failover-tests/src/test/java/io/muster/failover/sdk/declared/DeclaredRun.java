package io.muster.failover.sdk.declared;

import io.muster.failover.sdk.Driver;
import io.muster.game.Rehearsal;
import io.muster.game.typed.Entities;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.TypedGameType;
import io.muster.game.typed.Viewers;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Shape;
import org.agrona.DirectBuffer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Plays a generated game for two players and a spectator, who lose states, reload, are away and are replaced. A second
 * copy of the game is restored from its snapshot at random ticks, and must equal the copy that never moves.
 */
public final class DeclaredRun
{
    private static final int SPECTATOR = 2;
    private static final int GARBAGE_BYTES_MAX = 8_000;

    private final int seed;
    private final Random random;
    private final TypedGameType<?, ?> type;
    private final Shape state;
    private final Rehearsal steady;
    private final List<LossyClient> clients;

    /** By client: x and y of the point of view, and the team. The third seat stays free, and has no client. */
    private final int[][] viewers = new int[SPECTATOR + 1][3];
    private final boolean[] areAway = new boolean[SPECTATOR + 1];

    /** By seat, the input for the next tick. A restored copy lacks queued inputs. */
    private final Map<Integer, DirectBuffer> acks = new TreeMap<>();
    private Rehearsal moved;
    private int tick;

    /** Plays the game of a {@link Declaration}, and checks the Java SDK. */
    public DeclaredRun(final ClassLoader games, final int seed) throws ClassNotFoundException
    {
        this.seed = seed;
        random = new Random(seed);
        type = (TypedGameType<?, ?>)Members.create(games.loadClass("games.declared.G" + seed + "Type"));
        state = type.shape().state();
        steady = new Rehearsal(type, seed);
        moved = new Rehearsal(type, seed);
        clients = Stream.generate(() -> new LossyClient(type.name(), type.shape().format() == 2)).limit(3).toList();
        both((it) -> new Scrambler(worldOf(it), seed).change(state, true));
        IntStream.rangeClosed(0, SPECTATOR).forEach(this::enter);
        while (tick < (Declaration.isLarge(seed) ? 10 : 80))
        {
            final long changes = random.nextLong();
            IntStream.rangeClosed(0, SPECTATOR).forEach(this::act);
            if (random.nextInt(5) > 0)
            {
                both((it) -> new Scrambler(worldOf(it), changes).change(state, false));
            }

            step(Declaration.isLarge(seed) && tick % 3 == 0);
        }

        IntStream.rangeClosed(0, SPECTATOR).filter((it) -> areAway[it]).forEach((it) -> connect(it, true));
        IntStream.range(0, 3).forEach((i) -> step(true));
        both((it) -> Members.set(((Entities<?>)Members.get(worldOf(it), "mobs")).iterator().next(), "y", -1));
        step(true);
        clients.forEach((client) -> client.assertShows(tick));
    }

    /** Checks an SDK with the packets that the clients have received. The last delta has moved one mob. */
    public void check(final Driver driver)
    {
        IntStream.of(SPECTATOR, 1, 0).forEach((client) -> clients.get(client).replayTo(driver));
        if (driver.name().equals("cs") && Declaration.isLarge(seed) && state.member("mobs").role().equals("-"))
        {
            final int bytes = Integer.parseInt(driver.execute("mirror allocated"));
            assertTrue(bytes < GARBAGE_BYTES_MAX, bytes + " bytes of garbage in " + type.name());
        }
    }

    private void both(final Consumer<Rehearsal> action)
    {
        action.accept(steady);
        action.accept(moved);
    }

    private static Object worldOf(final Rehearsal rehearsal)
    {
        return Members.unchecked(() -> Members.field(TypedGame.class, "state").get(rehearsal.game()));
    }

    private static Viewers viewersOf(final Rehearsal rehearsal)
    {
        return (Viewers)Members.unchecked(() -> Members.field(TypedGame.class, "viewers").get(rehearsal.game()));
    }

    private void enter(final int client)
    {
        both(client == SPECTATOR ? (it) -> it.spectate(0, "eve") : (it) -> it.join(client, "p" + client));
        viewers[client] = client == SPECTATOR ? viewers[client] : new int[3];
        areAway[client] = false;
        acks.remove(client);
        clients.get(client).sent.clear();
        clients.get(client).reload();
    }

    private void act(final int client)
    {
        final int roll = random.nextInt(100);
        final int[] viewer = viewers[client];
        if (roll < 2)
        {
            both(client == SPECTATOR ? (it) -> it.stopSpectating(0) : (it) -> it.leave(client));
            enter(client);
        }
        else if (roll < 5)
        {
            clients.get(client).reload();
        }
        else if (roll < 8 && !acks.containsKey(client) || areAway[client] && roll < 30)
        {
            connect(client, areAway[client]);
        }
        else if (roll < 20)
        {
            viewer[0] = random.nextInt(5 * Declaration.CELL);
            viewer[1] = random.nextInt(4 * Declaration.CELL);
            both(client == SPECTATOR ? (it) -> viewersOf(it).spectatorsLookAt(viewer[0], viewer[1]) :
                (it) -> Members.call(TypedGame.class, it.game(), "lookAt", client, viewer[0], viewer[1]));
        }
        else if (roll < 30 && client != SPECTATOR)
        {
            viewer[2] = Math.min(1, random.nextInt(4));
            both((it) -> viewersOf(it).setTeam(client, viewer[2]));
        }
        else if (roll < 40)
        {
            tell(client);
        }
    }

    private void connect(final int client, final boolean isConnected)
    {
        areAway[client] = !isConnected;
        if (client != SPECTATOR)
        {
            both(isConnected ? (it) -> it.reconnect(client) : (it) -> it.disconnect(client));
        }
    }

    /** Sends an event to a player, or instead of the spectator to all. */
    private void tell(final int client)
    {
        final Shape shape = type.shape().events().members().get(0).shape();
        final Class<?> game = steady.game().getClass();
        final Object event = new Scrambler(worldOf(steady), random.nextLong())
            .next(Members.unchecked(() -> game.getClassLoader().loadClass(game.getName() + "$Told")), shape, null);
        both((it) -> Members.call(TypedGame.class, it.game(), client == SPECTATOR ? "broadcast" : "send",
            client == SPECTATOR ? new Object[]{ event } : new Object[]{ client, event }));
        final DirectBuffer bytes = steady.lastOutputTo(client == SPECTATOR ? 0 : client);
        assertEquals(bytes, moved.lastOutputTo(client == SPECTATOR ? 0 : client));
        (client == SPECTATOR ? clients : List.of(clients.get(client))).forEach((it) ->
            it.sent.add(new LossyClient.SentEvent(bytes, tick + 1, viewOf(client).of(event, shape, -1))));
    }

    private void step(final boolean isLossless)
    {
        moved = random.nextInt(6) == 0 ? moved.restored() : moved;
        acks.forEach((seat, ack) -> both((it) -> it.input(seat, ack)));
        acks.clear();
        both(Rehearsal::tick);
        tick++;
        assertArrayEquals(steady.snapshot(), moved.snapshot(), () -> type.name() + " at tick " + tick);
        if (seed % 2 == 1)
        {
            final Object past = Members.call(TypedGame.class, steady.game(), "seenBy", 0);
            assertEquals(wholeOf(worldOf(steady)), wholeOf(past), "the past state of the last tick");
        }

        for (int client = 0; client <= SPECTATOR; client++)
        {
            serve(client, isLossless);
        }
    }

    private void serve(final int number, final boolean isLossless)
    {
        final LossyClient client = clients.get(number);
        final ExpectedView view = viewOf(number);
        final Map<?, ?> seen = (Map<?, ?>)view.of(worldOf(steady), state, -1);
        final Map<Object, Object> mobs = new HashMap<>();
        ((Map<?, ?>)seen.get("mobs")).keySet().forEach((id) -> mobs.put(id, view.mobs().get((int)id)));
        client.truths.put(tick, new LossyClient.Truth(seen, mobs));
        IntStream.range(0, GameShape.KEYS_MAX).filter((key) -> stateOf(moved, number, key) != null)
            .forEach((key) -> assertEquals(stateOf(steady, number, key), stateOf(moved, number, key)));

        // The second client has a slow link, and acknowledges late.
        if (!areAway[number] && (isLossless || number != 1 || tick % 4 == 0))
        {
            client.receive((key) -> stateOf(steady, number, key), isLossless ? 1 : 0.7, random);
            final DirectBuffer ack = number != SPECTATOR && (isLossless || random.nextBoolean()) ? client.ack() : null;
            if (ack != null)
            {
                acks.put(number, ack);
            }
        }
    }

    private static DirectBuffer stateOf(final Rehearsal rehearsal, final int client, final int key)
    {
        return client == SPECTATOR ? rehearsal.stateOfSpectator(0, key) : rehearsal.stateOf(client, key);
    }

    private Object wholeOf(final Object world)
    {
        return new ExpectedView((Entities<?>)Members.get(world, "mobs"), (it) -> true, (it) -> true, (it) -> true)
            .of(world, state, -1);
    }

    private ExpectedView viewOf(final int client)
    {
        final int[] viewer = viewers[client];
        final boolean isPlayer = client != SPECTATOR;
        final String sight = isPlayer ? "NEAR" : Declaration.spectatorsSee(seed);
        return new ExpectedView((Entities<?>)Members.get(worldOf(steady), "mobs"),
            (owner) -> isPlayer && owner == client,
            (owner) -> isPlayer && (owner == client || owner == 1 - client && viewer[2] + viewers[owner][2] == 2),
            (mob) -> sight.equals("ALL") || isPlayer && Members.get(mob, "seat").equals(client) ||
            sight.equals("NEAR") &&
            isNear((float)Members.get(mob, "x"), viewer[0]) && isNear((int)Members.get(mob, "y"), viewer[1]));
    }

    private static boolean isNear(final float place, final int point)
    {
        return Math.abs(Math.floor(place / Declaration.CELL) - point / Declaration.CELL) <= 1;
    }
}
