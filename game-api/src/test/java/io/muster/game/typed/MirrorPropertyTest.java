package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Clients lose states, acknowledge late, reload, disconnect and change. Each state that a client shows must be the one
 * that the game had for its seat at that tick. The game is replaced by its snapshot now and then.
 */
class MirrorPropertyTest
{
    private static final int SEATS = 4;
    private static final int TICKS = 120;

    /** By tick, the whole state. */
    private final Map<Integer, Map<String, Object>> truth = new HashMap<>();
    private final Mirror[] mirrors = new Mirror[SEATS];
    private final boolean[] areAway = new boolean[SEATS];
    private Rehearsal rehearsal;
    private Random random;
    private int checks;
    /** True for the type of an old jar, whose hidden fields are zero. */
    private boolean showsZeros;

    @ParameterizedTest
    @CsvSource({ "bazaar, 1", "bazaar, 2", "bazaar, 3", "race, 1", "race, 2", "race, 3", "race, 4", "race, 5",
        "old bazaar, 1", "old bazaar, 2", "old bazaar, 3" })
    void shouldShowEachSeatItsView(final String game, final long seed)
    {
        random = new Random(seed);
        rehearsal = new Rehearsal(typeOf(game), seed);
        for (int tick = 1; tick <= TICKS; tick++)
        {
            IntStream.range(0, SEATS).forEach(this::act);
            step(tick);
            IntStream.range(0, SEATS).filter((seat) -> mirrors[seat] != null && !areAway[seat])
                .forEach((seat) -> receive(seat, 0.8));
        }

        settle();
        assertTrue(checks > TICKS, checks + " states were checked");
    }

    @ParameterizedTest
    @CsvSource({ "bazaar", "old bazaar" })
    void shouldShowASpectatorAllThatIsNotPrivate(final String game)
    {
        final TypedGameType<?, ?> type = typeOf(game);
        rehearsal = new Rehearsal(type, 1);
        rehearsal.join(0, "ann");
        rehearsal.ticks(5);
        rehearsal.spectate(0, "eve");
        rehearsal.ticks(30);

        assertEquals(viewOf(((TypedGame<?>)rehearsal.game()).fields(), -1),
            new TypedRehearsal<>(type, rehearsal).seenBySpectator(0));
    }

    private TypedGameType<?, ?> typeOf(final String game)
    {
        showsZeros = game.startsWith("old");
        return switch (game)
        {
            case "race" -> new RaceType();
            case "bazaar" -> new BazaarType();
            default -> OldTypes.<Bazaar, Bazaar.World>of(Bazaar.class);
        };
    }

    private void act(final int seat)
    {
        final int roll = random.nextInt(100);
        if (mirrors[seat] == null || roll < 2)
        {
            rejoin(seat);
        }
        else if (roll < 5 || areAway[seat] && roll < 20)
        {
            connect(seat, areAway[seat]);
        }
        else if (roll < 7)
        {
            mirrors[seat] = new Mirror();
        }
        else if (!areAway[seat] && roll > 30 + 20 * seat)
        {
            rehearsal.input(seat, roll % 2 == 0 ? mirrors[seat].ack() : mirrors[seat].randomInput(random));
        }
    }

    private void rejoin(final int seat)
    {
        if (mirrors[seat] != null)
        {
            rehearsal.leave(seat);
        }
        rehearsal.join(seat, new Player(seat + 1, "p" + seat, 0, 1 + seat / 2, new UnsafeBuffer(0, 0)));
        mirrors[seat] = new Mirror();
        areAway[seat] = false;
    }

    private void connect(final int seat, final boolean isConnected)
    {
        areAway[seat] = !isConnected;
        (isConnected ? (IntConsumer)rehearsal::reconnect : (IntConsumer)rehearsal::disconnect).accept(seat);
    }

    /** A restored copy must have the same snapshot, also after a tick without inputs. */
    private void step(final int tick)
    {
        rehearsal.tick();
        truth.put(tick, ((TypedGame<?>)rehearsal.game()).fields());
        if (tick % 10 == 0)
        {
            final Rehearsal copy = rehearsal.restored();
            final Rehearsal second = copy.restored();
            assertArrayEquals(rehearsal.snapshot(), copy.snapshot());
            copy.tick();
            second.tick();
            assertArrayEquals(copy.snapshot(), second.snapshot());
        }
    }

    private void receive(final int seat, final double share)
    {
        final List<Integer> keys = new ArrayList<>(IntStream.range(0, GameShape.KEYS_MAX).boxed().toList());
        Collections.shuffle(keys, random);
        for (final int key : keys)
        {
            final DirectBuffer state = rehearsal.stateOf(seat, key);
            if (state != null && random.nextDouble() < share && mirrors[seat].onState(key, state))
            {
                assertEquals(viewOf(truth.get(mirrors[seat].tick()), seat), mirrors[seat].state());
                checks++;
            }
        }
    }

    /** Without losses, each client has the present state after one acknowledgement. */
    private void settle()
    {
        IntStream.range(0, SEATS).filter((seat) -> areAway[seat]).forEach((seat) -> connect(seat, true));
        for (int tick = TICKS + 1; tick <= TICKS + 2; tick++)
        {
            IntStream.range(0, SEATS).filter((seat) -> mirrors[seat].isAckDue())
                .forEach((seat) -> rehearsal.input(seat, mirrors[seat].ack()));
            step(tick);
            IntStream.range(0, SEATS).forEach((seat) -> receive(seat, 1));
        }

        IntStream.range(0, SEATS).forEach((seat) ->
            assertEquals(viewOf(truth.get(TICKS + 2), seat), mirrors[seat].state(), "seat " + seat));
    }

    /** Applies the views of {@link Bazaar} by its own means. @param seat -1 for a spectator. */
    private Map<String, Object> viewOf(final Map<String, Object> whole, final int seat)
    {
        final Map<String, Object> view = new HashMap<>(whole);
        hideUnless(false, view, "secret", 0);
        final Map<Object, Object> traders = new HashMap<>();
        ((Map<?, ?>)whole.getOrDefault("traders", Map.of())).forEach((id, fields) ->
        {
            final Map<Object, Object> trader = new HashMap<>((Map<?, ?>)fields);
            hideUnless(id.equals(seat), trader, "hand", List.of());
            hideUnless(seat >= 0 && (int)id / 2 == seat / 2, trader, "gold", 0L);
            traders.put(id, trader);
        });
        view.replace("traders", traders);
        final Map<Object, Object> stalls = new HashMap<>((Map<?, ?>)whole.getOrDefault("stalls", Map.of()));
        stalls.values().removeIf((it) -> seat >= 0 && ((float)((Map<?, ?>)it).get("y") >= 2 * Bazaar.CELL ||
            Math.abs(Math.floorDiv((int)((Map<?, ?>)it).get("x"), Bazaar.CELL) - 2 * seat) > 1));
        view.replace("stalls", stalls);
        return view;
    }

    private <K> void hideUnless(final boolean isSeen, final Map<K, Object> fields, final K name, final Object zero)
    {
        if (!isSeen)
        {
            fields.computeIfPresent(name, (same, value) -> showsZeros ? zero : null);
        }
    }
}
