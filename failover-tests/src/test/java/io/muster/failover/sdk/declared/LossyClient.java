package io.muster.failover.sdk.declared;

import io.muster.failover.sdk.Driver;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The client of one user, behind a link that loses, delays and reorders states. It checks the Java SDK at once, and
 * records each step with the reply that the drivers of the other SDKs must give.
 */
final class LossyClient
{
    private static final int SPELLED_MAX = 2_000;

    /** The expected view of each tick. */
    final Map<Integer, Truth> truths = new HashMap<>();

    /** The events that are on their way. */
    final Queue<SentEvent> sent = new ArrayDeque<>();

    private final Queue<SentEvent> held = new ArrayDeque<>();
    private final List<Step> steps = new ArrayList<>();
    private final DirectBuffer[] received = new DirectBuffer[GameShape.KEYS_MAX];
    private final String game;
    private final boolean hasLives;
    private Mirror mirror;
    private int shownTick;
    private int shownCount;

    /** @param mobs the object of each mob that the user sees. */
    record Truth(Map<?, ?> state, Map<Object, Object> mobs)
    {
    }

    record SentEvent(DirectBuffer bytes, int tick, Object fields)
    {
    }

    private record Step(String line, String reply)
    {
    }

    LossyClient(final String game, final boolean hasLives)
    {
        this.game = game;
        this.hasLives = hasLives;
        reload();
    }

    /** A game node sends the newest value of each key again. */
    void reload()
    {
        mirror = new Mirror();
        shownTick = 0;
        held.clear();
        Arrays.fill(received, null);
        steps.add(new Step("reset " + game, ""));
    }

    /** Receives some of the events, and a share of the states that it lacks. */
    void receive(final IntFunction<DirectBuffer> states, final double share, final Random random)
    {
        while (!sent.isEmpty() && random.nextDouble() < share)
        {
            held.add(sent.peek());
            mirror.onEvent(sent.peek().bytes);
            check("event " + hexOf(sent.remove().bytes));
        }

        final List<Integer> keys = new ArrayList<>(IntStream.range(0, received.length).boxed().toList());
        Collections.shuffle(keys, random);
        keys.removeIf((key) -> states.apply(key) == null || states.apply(key) == received[key]);
        for (final int key : keys.subList(0, random.nextDouble() < share ? keys.size() : keys.size() / 2))
        {
            received[key] = states.apply(key);
            mirror.onState(key, received[key]);
            check("state " + key + " " + hexOf(received[key]));
        }
    }

    /** Returns the input that acknowledges the state, or null if none is due. */
    DirectBuffer ack()
    {
        final DirectBuffer ack = mirror.isAckDue() ? mirror.ack() : null;
        steps.add(new Step("ack", ack == null ? "" : hexOf(ack)));
        return ack;
    }

    private void check(final String line)
    {
        final StringBuilder reply = new StringBuilder();
        for (Mirror.Event event = mirror.nextEventAfterState(); event != null; event = mirror.nextEventAfterState())
        {
            assertTrue(held.peek().tick <= mirror.tick(), "an event has come before the state of its tick");
            assertEquals(held.remove().fields, event.fields());
            reply.append(ExpectedView.textOf(event.fields()));
        }

        if (mirror.tick() != shownTick)
        {
            final Truth now = truths.get(mirror.tick());
            final Truth before = shownTick == 0 ? new Truth(Map.of("mobs", Map.of()), Map.of()) :
                truths.get(shownTick);
            assertEquals(now.state, mirror.state(), () -> game + " at tick " + mirror.tick());
            final String text = ExpectedView.textOf(now.state) + changesOf(before, now);
            reply.append(" ").append(mirror.tick()).append(" ").append(smoothed(before, now)).append(" ")
                .append(text.length() > SPELLED_MAX ? text.hashCode() : text);
            shownTick = mirror.tick();
            shownCount++;
        }

        steps.add(new Step(line, reply.toString()));
    }

    private String changesOf(final Truth before, final Truth now)
    {
        return Stream.concat(
            before.mobs.keySet().stream().filter((id) -> !isKept(before, now, id)).map((id) -> "-" + id),
            now.mobs.keySet().stream().filter((id) -> !isKept(before, now, id)).map((id) -> "+" + id)).sorted()
            .collect(Collectors.joining());
    }

    private boolean isKept(final Truth before, final Truth now, final Object id)
    {
        return before.mobs.containsKey(id) && now.mobs.containsKey(id) &&
            (!hasLives || before.mobs.get(id) == now.mobs.get(id));
    }

    /** Returns the y of the mob 0 half a tick before the new state, times 12; or -1 if neither state has that mob. */
    private long smoothed(final Truth before, final Truth now)
    {
        final Map<?, ?> from = (Map<?, ?>)((Map<?, ?>)before.state.get("mobs")).get(0);
        final Map<?, ?> to = (Map<?, ?>)((Map<?, ?>)now.state.get("mobs")).get(0);
        if (!isKept(before, now, 0) || hasLives && !Objects.equals(from.get("hops"), to.get("hops")))
        {
            return from == null && to == null ? -1 :
                12L * (int)(to == null || isKept(before, now, 0) ? from : to).get("y");
        }

        final int y = (int)to.get("y");
        return 12L * y - (y - (int)from.get("y")) * 6L / Math.min(3, mirror.tick() - shownTick);
    }

    /** Checks that the client has caught up, and has shown several states on the way. */
    void assertShows(final int tick)
    {
        assertEquals(truths.get(tick).state, mirror.state());
        assertEquals(List.of(), List.copyOf(held));
        assertTrue(shownCount > 1, shownCount + " states");
    }

    void replayTo(final Driver driver)
    {
        steps.forEach((step) -> assertEquals(step.reply, driver.execute("mirror " + step.line),
            () -> driver.name() + " in " + game + " at step " + steps.indexOf(step)));
    }

    private static String hexOf(final DirectBuffer buffer)
    {
        final byte[] bytes = new byte[buffer.capacity()];
        buffer.getBytes(0, bytes);
        return HexFormat.of().formatHex(bytes);
    }
}
