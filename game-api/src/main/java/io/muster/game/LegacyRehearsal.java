package io.muster.game;

import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GameSetup;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.IntStream;

/** The methods of {@link Rehearsal} that release 022749e had. */
public abstract sealed class LegacyRehearsal permits Rehearsal
{
    /**
     * In that release a snapshot began with the state of the host. Now it has the bytes of the game alone, so the state
     * of the host is kept here for as long as the array of a snapshot is reachable.
     */
    private static final Map<byte[], HostState> HOST_STATES = Collections.synchronizedMap(new WeakHashMap<>());

    private record HostState(long tick, long random, List<Player> players, boolean isOver)
    {
    }

    LegacyRehearsal()
    {
    }

    abstract GameRunner runner();

    abstract void applyEffects();

    /** Gives {@link Rehearsal#description()} its former return type too. */
    @SuppressWarnings("deprecation")
    public abstract Description description();

    /** @deprecated use {@link Rehearsal#currentTick}. */
    @Deprecated
    public long now()
    {
        return runner().stage().tick();
    }

    /** @deprecated use {@link Rehearsal#skipTicks}. */
    @Deprecated
    public void skip(final int count)
    {
        runner().advance(now() + count);
    }

    /** @deprecated only the game draws random numbers. */
    @Deprecated
    public Dice dice()
    {
        return runner().stage().dice();
    }

    /** @deprecated only the game sends. */
    @Deprecated
    public void send(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        runner().stage().send(seat, payload, offset, length);
    }

    /** @deprecated only the game sends. */
    @Deprecated
    public void broadcast(final DirectBuffer payload, final int offset, final int length)
    {
        runner().stage().broadcast(payload, offset, length);
    }

    /** @deprecated only the game releases a seat. */
    @Deprecated
    public void release(final int seat)
    {
        runner().stage().releaseSeat(seat);
        runner().vacateSeats();
    }

    /** @deprecated only the game ends itself. */
    @Deprecated
    public void end()
    {
        runner().stage().end();
    }

    /**
     * Returns a copy of the game that continues from a snapshot of this or another rehearsal.
     *
     * @param snapshot an array that {@link Rehearsal#snapshot} has returned, or a copy of the present snapshot.
     * @deprecated use {@link Rehearsal#restored()}.
     */
    @Deprecated
    public Rehearsal restored(final byte[] snapshot)
    {
        final HostState host = HOST_STATES.containsKey(snapshot) ? HOST_STATES.get(snapshot) : hostState();
        if (!HOST_STATES.containsKey(snapshot) && !Arrays.equals(snapshot, ((Rehearsal)this).snapshot()))
        {
            throw new IllegalArgumentException("no rehearsal has returned this array as a snapshot");
        }
        final GameSetup setup = runner().setup();
        final Rehearsal other = new Rehearsal(setup.type(), setup.seed(), setup.seatsMax(), setup.parameters());
        final GameRunner copy = other.runner();
        copy.advance(host.tick);
        copy.stage().random().restore(host.random);
        IntStream.range(0, setup.seatsMax()).forEach((seat) -> copy.restoreSeat(seat, host.players.get(seat), false));
        copy.restore(new UnsafeBuffer(snapshot), 0, snapshot.length);
        if (host.isOver)
        {
            copy.terminate();
        }
        other.applyEffects();
        other.outputs().clear();
        return other;
    }

    /** Keeps the state of the host that belongs to a snapshot, and returns the snapshot. */
    final byte[] withHostState(final byte[] snapshot)
    {
        HOST_STATES.put(snapshot, hostState());
        return snapshot;
    }

    private HostState hostState()
    {
        final Stage stage = runner().stage();
        return new HostState(stage.tick(), stage.random().state(),
            IntStream.range(0, stage.seatsMax()).mapToObj(stage::player).toList(), runner().isOver());
    }
}
