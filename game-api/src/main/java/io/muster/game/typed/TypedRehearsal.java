package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs a typed game in a unit test, with a client for each seat.
 * <pre>
 *   final TypedRehearsal&lt;Tag.World&gt; test = new TypedRehearsal&lt;&gt;(new TagType(), 42);
 *   test.rehearsal().join(0, "ann");
 *   test.input(0, "move", Map.of("dx", 1));
 *   test.tick();
 *   assertEquals(1, test.state().runners.get(0).x);
 * </pre>
 *
 * @param <S> the state of the game.
 */
public final class TypedRehearsal<S>
{
    private final Map<Integer, Client> clients = new HashMap<>();
    private final Rehearsal rehearsal;
    private final DirectBuffer shape;

    /** The end of the outputs that the clients have received. */
    private int received;

    private record Client(Player player, Mirror mirror, List<Mirror.Event> events)
    {
    }

    public TypedRehearsal(final TypedGameType<?, S> type, final long seed)
    {
        this(type, new Rehearsal(type, seed));
    }

    /** @param rehearsal of that type, with any parameters, store or origin. */
    public TypedRehearsal(final TypedGameType<?, S> type, final Rehearsal rehearsal)
    {
        this.rehearsal = rehearsal;
        shape = new UnsafeBuffer(type.shape().text().getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the rehearsal, for joins and everything else that is not typed. */
    public Rehearsal rehearsal()
    {
        return rehearsal;
    }

    /** Returns the state of the game itself, which a test may also change. */
    @SuppressWarnings("unchecked")
    public S state()
    {
        return ((TypedGame<S>)rehearsal.game()).state;
    }

    /** Queues an input for the next tick. @param arguments by name; as in {@link Mirror#input}. */
    public void input(final int seat, final String name, final Map<String, ?> arguments)
    {
        rehearsal.input(seat, clientOf(seat).mirror.input(name, arguments, 0));
    }

    /** Runs one tick, whose outputs all clients receive. It fails as {@link Rehearsal#tick} does. */
    public void tick()
    {
        rehearsal.tick();
        final List<Rehearsal.Output> outputs = rehearsal.outputs();
        for (final Rehearsal.Output output : outputs.subList(Math.min(received, outputs.size()), outputs.size()))
        {
            clientOf(output.seat()).mirror.onEvent(output.payload());
        }

        received = outputs.size();
        IntStream.range(0, rehearsal.seatsMax()).filter(rehearsal::isTaken)
            .forEach((seat) -> passStates(clientOf(seat).mirror, (key) -> rehearsal.stateOf(seat, key)));
    }

    private static void passStates(final Mirror mirror, final IntFunction<DirectBuffer> states)
    {
        IntStream.range(0, GameShape.KEYS_MAX).filter((key) -> states.apply(key) != null)
            .forEach((key) -> mirror.onState(key, states.apply(key)));
    }

    /** Returns the state as a spectator has received it. */
    public Map<String, Object> seenBySpectator(final int spectator)
    {
        final Mirror mirror = new Mirror();
        passStates(mirror, (key) -> rehearsal.stateOfSpectator(spectator, key));
        return mirror.state();
    }

    /** Returns the state as the player in a seat has received it, without the fields that are hidden from it. */
    public Map<String, Object> seenBy(final int seat)
    {
        return clientOf(seat).mirror.state();
    }

    /** Returns all typed events that the player in a seat has received. */
    public List<Mirror.Event> eventsOf(final int seat)
    {
        final Client client = clientOf(seat);
        if (!rehearsal.isTaken(seat) || rehearsal.isOver())
        {
            client.mirror.onSeatClosed();
        }

        Stream.generate(client.mirror::nextEventAfterState).takeWhile(Objects::nonNull)
            .forEachOrdered(client.events::add);
        return List.copyOf(client.events);
    }

    private Client clientOf(final int seat)
    {
        final Player player = ((TypedGame<?>)rehearsal.game()).stage.player(seat);
        if (!clients.containsKey(seat) || player != null && clients.get(seat).player != player)
        {
            clients.put(seat, new Client(player, new Mirror(), new ArrayList<>()));
            clients.get(seat).mirror.onState(GameShape.SHAPE_KEY, shape);
        }

        return clients.get(seat);
    }
}
