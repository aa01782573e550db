package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * Sends the changes of the state, and the events.
 * <p>
 * A delta has all slots that have changed after the tick that its player has acknowledged. So each delta replaces the
 * previous one, and travels as a state. Acknowledgements are inputs, so a standby and a replay send the same deltas.
 * Spectators send no inputs, and get each change as an event.
 */
final class Publisher
{
    static final int EVERYBODY = -1;

    private static final int SPECTATORS = -2;

    /** Players whose acknowledgements differ by at most so many ticks share one broadcast. */
    private static final int SHARED_TICKS = 20;

    /** A spectator whose client has restarted waits at most so many ticks for a whole state. */
    private static final int WHOLE_STATE_TICKS = 100;

    /** The bits of {@link #needs}. */
    private static final int SHAPE = 1;
    private static final int DELTA = 2;

    final Views views;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final RunWriter writer = new RunWriter();
    private final DirectBuffer shape;
    private final Stage stage;
    private final int spectatorsMax;

    /** By seat: the player that the other two are about, its acknowledged tick, and what it has yet to be sent. */
    private final Player[] players;
    private final int[] acks;
    private final int[] needs;

    /** A sum that changes with the spectators, and the ticks of their last delta and their last whole state. */
    private int spectatorSum;
    private int spectatedTick;
    private int wholeTick;

    Publisher(final GameShape game, final Stage stage, final int spectatorsMax)
    {
        this.stage = stage;
        this.spectatorsMax = spectatorsMax;
        shape = new UnsafeBuffer(game.text().getBytes(StandardCharsets.UTF_8));
        views = new Views(game.state(), stage);
        players = new Player[stage.seatsMax()];
        acks = new int[players.length];
        needs = new int[players.length];
        stage.broadcastState(GameShape.SHAPE_KEY, shape, 0, shape.capacity());
    }

    /** A lower tick is from a client that has restarted. */
    void onAck(final int seat, final int tick)
    {
        notice(seat);
        needs[seat] |= tick < acks[seat] || tick == 0 ? DELTA : 0;
        acks[seat] = (int)Math.min(tick, stage.tick());
    }

    /** Each join has a Player of its own, so this notices also a user that has left and returned. */
    private void notice(final int seat)
    {
        if (players[seat] != stage.player(seat))
        {
            players[seat] = stage.player(seat);
            acks[seat] = 0;
            needs[seat] = players[seat] == null ? 0 : SHAPE | DELTA;
        }
    }

    void publish(final int tick, final int[] state)
    {
        views.update(tick, state);
        int latest = 0;
        for (int seat = 0; seat < players.length; seat++)
        {
            notice(seat);
            latest = Math.max(latest, acks[seat]);
        }

        final boolean isBroadcast = views.isShared() && views.common.isChanged && latest > 0;
        int base = latest;
        for (int seat = 0; isBroadcast && seat < players.length; seat++)
        {
            base = acks[seat] > 0 && acks[seat] >= latest - SHARED_TICKS ? Math.min(base, acks[seat]) : base;
        }

        if (isBroadcast)
        {
            sendDelta(EVERYBODY, views.common, tick, base);
        }

        for (int seat = 0; seat < players.length; seat++)
        {
            if (players[seat] != null)
            {
                publishTo(seat, tick, isBroadcast && acks[seat] >= base);
            }
        }

        publishToSpectators(tick);
    }

    private void publishTo(final int seat, final int tick, final boolean hasBroadcast)
    {
        if ((needs[seat] & SHAPE) != 0)
        {
            stage.sendState(seat, GameShape.SHAPE_KEY, shape, 0, shape.capacity());
        }

        final boolean isDue = !hasBroadcast && (views.of(seat).isChanged || (needs[seat] & DELTA) != 0);
        needs[seat] = isDue && stage.isDisconnected(seat) ? DELTA : 0;
        if (isDue && !stage.isDisconnected(seat))
        {
            sendDelta(seat, views.of(seat), tick, acks[seat]);
        }
    }

    /** Sends the whole state to a player or a spectator that gets no further delta, and whose client may restart. */
    void sendLast(final int place, final int tick, final int[] state)
    {
        if (place < players.length)
        {
            stage.sendState(place, GameShape.SHAPE_KEY, shape, 0, shape.capacity());
        }

        sendDelta(place, views.visibleTo(place < players.length ? place : Views.SPECTATOR, state), null, tick, 0);
    }

    private void publishToSpectators(final int tick)
    {
        int sum = 0;
        for (int i = 0; i < spectatorsMax; i++)
        {
            sum += stage.spectator(i) == null ? 0 : Long.hashCode(stage.spectator(i).userId()) * (2 * i + 1);
        }

        final boolean isWhole = sum != spectatorSum || tick - wholeTick >= WHOLE_STATE_TICKS;
        if (sum != 0 && (isWhole || views.common.isChanged))
        {
            sendDelta(SPECTATORS, views.common, tick, isWhole ? 0 : spectatedTick);
            spectatedTick = tick;
            wholeTick = isWhole ? tick : wholeTick;
        }

        spectatorSum = sum;
    }

    private void sendDelta(final int receiver, final View view, final int tick, final int base)
    {
        sendDelta(receiver, view.slots, view.stamps, tick, base);
    }

    /** @param stamps may be null with the base 0. */
    private void sendDelta(final int receiver, final int[] slots, final int[] stamps, final int tick, final int base)
    {
        final int start = writer.wrap(buffer, 0).putByte(GameShape.EVENT_MARK).putByte(GameShape.DELTA_EVENT).end();
        for (int part = 0, slot = 0; part == 0 || slot < slots.length; part++)
        {
            slot = writer.wrap(buffer, start).putByte(part).putVarint(tick).putVarint(tick - base)
                .putRuns(slots, stamps, base, slot, slots.length, Stage.OUTPUT_BYTES_MAX);
            buffer.putByte(start, (byte)(slot < slots.length ? part : part | GameShape.LAST_PART));
            if (receiver == SPECTATORS)
            {
                sendToSpectators();
            }
            else if (receiver >= players.length)
            {
                stage.sendToSpectator(receiver - players.length, buffer, 0, writer.end());
            }
            else if (receiver == EVERYBODY)
            {
                stage.broadcastState(GameShape.FIRST_PART_KEY + part, buffer, start, writer.end() - start);
            }
            else
            {
                stage.sendState(receiver, GameShape.FIRST_PART_KEY + part, buffer, start, writer.end() - start);
            }
        }
    }

    private void sendToSpectators()
    {
        for (int i = 0; i < spectatorsMax; i++)
        {
            if (stage.spectator(i) != null)
            {
                stage.sendToSpectator(i, buffer, 0, writer.end());
            }
        }
    }

    void sendEvent(final int seat, final int number, final int[] slots)
    {
        writer.wrap(buffer, 0).putByte(GameShape.EVENT_MARK).putByte(GameShape.FIRST_DECLARED_EVENT + number)
            .putRuns(slots, slots.length);
        if (seat == EVERYBODY)
        {
            stage.broadcast(buffer, 0, writer.end());
        }
        else
        {
            stage.send(seat, buffer, 0, writer.end());
        }
    }

    void refuse(final int seat, final String reason)
    {
        final int start = writer.wrap(buffer, 0).putByte(GameShape.EVENT_MARK).putByte(GameShape.REFUSAL_EVENT).end();
        stage.send(seat, buffer, 0, start + buffer.putStringWithoutLengthUtf8(start, reason));
    }

    /** Writes the numbers of a seat as {@link #notice} would leave them, since a snapshot must change nothing. */
    void write(final RunWriter out)
    {
        out.putVarint(spectatorSum).putVarint(spectatedTick).putVarint(wholeTick);
        for (int seat = 0; seat < players.length; seat++)
        {
            final boolean isNew = players[seat] != stage.player(seat);
            out.putVarint(isNew ? 0 : acks[seat])
                .putByte(!isNew ? needs[seat] : stage.player(seat) == null ? 0 : SHAPE | DELTA);
        }

        views.write(out);
    }

    void read(final RunReader in)
    {
        spectatorSum = in.getVarint();
        spectatedTick = in.getVarint();
        wholeTick = in.getVarint();
        for (int seat = 0; seat < players.length; seat++)
        {
            players[seat] = stage.player(seat);
            acks[seat] = in.getVarint();
            needs[seat] = in.getByte();
        }

        views.read(in);
    }
}
