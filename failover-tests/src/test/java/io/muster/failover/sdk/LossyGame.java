package io.muster.failover.sdk;

import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.Stage;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Runs Tavern without a cluster, for the client of a driver in seat 0. The client loses states, gets them out of order,
 * acknowledges late and reloads, while another player changes the state, leaves and returns. Each state that the client
 * shows must be the one that the game had for its seat at that tick.
 */
public final class LossyGame
{
    private static final int TICKS = 150;

    private final Map<String, String> viewsByTick = new HashMap<>();
    private final Mirror other = new Mirror();
    private final Driver driver;
    private final Random random;
    private final Rehearsal rehearsal;
    private String shown = "";

    public LossyGame(final GameType tavern, final Driver driver, final long seed)
    {
        this.driver = driver;
        random = new Random(seed);
        rehearsal = new Rehearsal(tavern, seed);
    }

    public void check()
    {
        driver.execute("ada mirrorReset");
        rehearsal.join(0, "ada");
        rehearsal.tick();
        other.onState(GameShape.SHAPE_KEY, rehearsal.stateOf(0, GameShape.SHAPE_KEY));
        final Set<String> seen = new HashSet<>();
        for (int tick = 2; tick < TICKS; tick++)
        {
            change(random.nextInt(100));
            act(random.nextInt(100));
            step(tick, 0.7);
            seen.add(shown);
        }

        step(TICKS, 1);
        act(0);
        step(TICKS + 1, 1);
        assertEquals(viewsByTick.get(String.valueOf(TICKS + 1)), shown.split(" ", 2)[1], driver.name());
        assertTrue(seen.size() > TICKS / 5, driver.name() + " has shown only " + seen.size() + " states");
    }

    private void change(final int roll)
    {
        if (!rehearsal.isTaken(1))
        {
            rehearsal.join(1, "bob");
        }
        else if (roll < 5)
        {
            rehearsal.leave(1);
        }
        else
        {
            rehearsal.input(1, roll < 15 ? other.input("pave", Map.of("factor", random.nextInt()), 0) :
                roll < 50 ? other.input("draw", Map.of(), 0) : other.input("walk", Map.of("dx", roll % 3 - 1), 0));
        }
    }

    private void act(final int roll)
    {
        final String hex = roll < 20 ? driver.execute("ada mirrorAck") : roll < 50 ? driver.execute("ada mirrorWalk") :
            roll < 53 ? driver.execute("ada mirrorReset") : "";
        if (!hex.isEmpty())
        {
            rehearsal.input(0, new UnsafeBuffer(HexFormat.of().parseHex(hex)));
        }
    }

    private void step(final int tick, final double share)
    {
        rehearsal.tick();
        viewsByTick.put(String.valueOf(tick), viewOf(((TypedGame<?>)rehearsal.game()).fields()));
        final List<Integer> keys = new ArrayList<>(IntStream.range(0, Stage.STATE_KEYS_MAX).boxed().toList());
        Collections.shuffle(keys, random);
        for (final int key : keys)
        {
            final DirectBuffer state = rehearsal.stateOf(0, key);
            if (state != null && random.nextDouble() < share)
            {
                final byte[] bytes = new byte[state.capacity()];
                state.getBytes(0, bytes);
                shown = driver.execute("ada mirrorState " + key + " " + HexFormat.of().formatHex(bytes));
                final String[] parts = shown.split(" ", 2);
                assertTrue(shown.isEmpty() || parts[0].equals("1") || parts[1].equals(viewsByTick.get(parts[0])),
                    () -> driver.name() + " shows " + shown + " instead of " + viewsByTick.get(parts[0]));
            }
        }
    }

    /** Hides the hands of the other seats by its own means. */
    private static String viewOf(final Map<String, Object> whole)
    {
        final Map<Object, Object> guests = new TreeMap<>((Map<?, ?>)whole.get("guests"));
        guests.replaceAll((seat, guest) ->
            seat.equals(0) ? guest : Map.of("x", ((Map<?, ?>)guest).get("x"), "hand", List.of()));
        return JavaPlayer.hashOf(whole) + " " + JavaPlayer.viewOf(Map.of("guests", guests));
    }
}
