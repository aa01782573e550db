package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.RunWriter;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Sends the changes of the state, and the events.
 * <p>
 * A delta has all slots that have changed after the tick that its player has acknowledged. So each delta replaces the
 * previous one, and travels as a state. Acknowledgements are inputs, so a standby and a replay send the same deltas.
 */
final class Publisher
{
    static final int EVERYBODY = -1;

    /** Players whose acknowledgements differ by at most so many ticks share one broadcast. */
    private static final int SHARED_TICKS = 20;

    /** The bits of {@link #needs}. */
    private static final int SHAPE = 1;
    private static final int DELTA = 2;

    final Viewers viewers;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final RunWriter writer = new RunWriter();
    private final DirectBuffer shape;
    private final Stage stage;
    private final Sightlines sightlines;
    private final Views views;
    private final DeltaParts parts;
    private final SpectatorFeed spectators;
    private final boolean isLarge;
    private final boolean isExact;
    private final int firstKey;

    /** By seat: the player that the others are about, its acknowledged tick, and what it has yet to be sent. */
    private final Player[] players;
    private final int[] acks;
    private final int[] needs;

    /** By seat, the number of keys that have a part. Only in format 2. */
    private final int[] partCounts;
    private int publishedTick;

    /** @param isExact false if snapshots and outputs must be those of 25af58f2. */
    Publisher(final TypedGameType<?, ?> type, final Stage stage, final boolean isExact)
    {
        final int slots = type.shape().state().slots();
        this.stage = stage;
        this.isExact = isExact;
        isLarge = type.shape().format() == 2;
        firstKey = isLarge ? GameShape.FIRST_LARGE_PART_KEY : GameShape.FIRST_PART_KEY;
        shape = bytesOf(type.shape().text());
        players = new Player[stage.seatsMax()];
        acks = new int[players.length];
        needs = new int[players.length];
        partCounts = new int[isLarge ? players.length : 0];
        viewers = new Viewers(stage, isExact);
        sightlines = new Sightlines(type.shape().state(), viewers, type.spectatorsView());
        views = isLarge ? new SegmentViews(sightlines, slots, players.length) :
            new CopiedViews(sightlines, slots, players.length);
        parts = new DeltaParts(stage, slots);
        spectators = new SpectatorFeed(stage, parts, type, isExact);
        sendShape(EVERYBODY);
    }

    private static DirectBuffer bytesOf(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    private void sendShape(final int place)
    {
        int pieces = 0;
        for (int at = 0; isLarge && at < shape.capacity(); at += Stage.OUTPUT_BYTES_MAX)
        {
            stage.sendTypedState(place, GameShape.FIRST_PIECE_KEY + pieces++, shape, at,
                Math.min(Stage.OUTPUT_BYTES_MAX, shape.capacity() - at));
        }

        final DirectBuffer text = isLarge ? bytesOf(GameShape.NOTICE_START + pieces + GameShape.NOTICE_END) : shape;
        stage.sendTypedState(place, GameShape.SHAPE_KEY, text, 0, text.capacity());
    }

    /** @param place a seat, or that of a spectator. */
    void onJoin(final int place)
    {
        if (place < players.length)
        {
            viewers.noticeAll();
        }
        else
        {
            spectators.onJoin();
        }
    }

    /** Follows the secrets of the seats from now on, if there are any. @param capture returns the present state. */
    void guardSecrets(final Supplier<int[]> capture)
    {
        if (!sightlines.hasSecretsOfSeats())
        {
            return;
        }
        final LeftSecrets secrets = viewers.secrets;
        final IntFunction<List<Integer>> owned =
            (seat) -> sightlines.secretsOf(seat, capture.get(), new IntArrayList());
        stage.beforeJoin((place) ->
        {
            onJoin(place);
            ofSeats((seat) -> secrets.beforeJoin(owned.apply(seat))).accept(place);
        });
        stage.afterJoin(
            ofSeats((seat) -> secrets.afterJoin(seat, stage.player(seat), viewers.teamOf(seat), owned.apply(seat))));
        stage.beforeLeave(
            ofSeats((seat) -> secrets.beforeLeave(seat, stage.player(seat), viewers.teamOf(seat), owned.apply(seat))));
    }

    private IntConsumer ofSeats(final IntConsumer action)
    {
        return (place) ->
        {
            if (place < players.length && stage.player(place) != null)
            {
                action.accept(place);
            }
        };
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
        final int watchedTick = spectators.base();
        publishedTick = tick;
        viewers.noticeAll();
        viewers.secrets.forgetChanged(sightlines, state);
        views.advance(tick, state);
        views.update(Views.SPECTATOR, watchedTick);
        for (int seat = 0; seat < players.length; seat++)
        {
            notice(seat);
            views.update(seat, players[seat] == null ? Views.ABSENT : acks[seat]);
        }

        // A broadcast would replace the states of the spectators.
        final int base = sightlines.dependsOnSeat() || isExact && watchedTick != Views.ABSENT ? 0 : sharedBase();
        if (base > 0)
        {
            parts.encode(views.of(Views.SPECTATOR), tick, base).send(EVERYBODY, firstKey);
            for (int seat = 0; seat < partCounts.length; seat++)
            {
                clearSurplus(seat);
            }
        }

        for (int seat = 0; seat < players.length; seat++)
        {
            if (players[seat] != null)
            {
                publishTo(seat, tick, base > 0 && acks[seat] >= base);
            }
        }

        spectators.publish(tick, views.of(Views.SPECTATOR), watchedTick != Views.ABSENT);
    }

    /** Returns the base of the broadcast of this tick, or 0 if there is none. */
    private int sharedBase()
    {
        int latest = 0;
        boolean isDueForAll = isExact;
        for (int seat = 0; seat < players.length; seat++)
        {
            latest = Math.max(latest, acks[seat]);
            isDueForAll &= players[seat] == null || (needs[seat] & DELTA) != 0;
        }

        int base = latest;
        for (final int ack : acks)
        {
            base = ack > 0 && ack >= latest - SHARED_TICKS ? Math.min(base, ack) : base;
        }

        return isDueForAll || views.of(Views.SPECTATOR).isChanged() ? base : 0;
    }

    private void publishTo(final int seat, final int tick, final boolean hasBroadcast)
    {
        if ((needs[seat] & SHAPE) != 0)
        {
            sendShape(seat);
        }

        final View view = views.of(seat);
        final boolean isDue = !hasBroadcast && (view.isChanged() || (needs[seat] & DELTA) != 0);
        needs[seat] = isDue && stage.isDisconnected(seat) ? DELTA : 0;
        if (isDue && !stage.isDisconnected(seat))
        {
            parts.encode(view, tick, view.baseFor(acks[seat])).send(seat, firstKey);
            clearSurplus(seat);
        }
    }

    private void clearSurplus(final int seat)
    {
        if (isLarge)
        {
            parts.clearSurplus(seat, partCounts[seat]);
            partCounts[seat] = parts.count();
        }
    }

    /** Sends the whole state to a player or a spectator that gets no further delta, and whose client may restart. */
    void sendLast(final int place, final int tick, final int[] state)
    {
        if (place < players.length)
        {
            sendShape(place);
        }

        parts.encode(new CopiedView(visibleTo(place < players.length ? place : Views.SPECTATOR, state), null), tick, 0)
            .send(place, firstKey);
    }

    /** Returns the slots of any state that a seat may see; valid until the next call. */
    int[] visibleTo(final int seat, final int[] state)
    {
        sightlines.locate(state);
        return sightlines.visibleTo(seat, state);
    }

    /** The event names the next tick that is published, and its receivers get a delta of that tick. */
    void sendEvent(final int seat, final int number, final int[] slots)
    {
        writer.wrap(buffer, 0).putByte(GameShape.EVENT_MARK).putByte(GameShape.FIRST_DECLARED_EVENT + number)
            .putRuns(slots, slots.length);
        if (isExact)
        {
            writer.putVarint(publishedTick + 1).putByte(0);
        }

        if (seat == EVERYBODY)
        {
            stage.broadcast(buffer, 0, writer.end());
            spectators.onBroadcast();
        }
        else
        {
            stage.send(seat, buffer, 0, writer.end());
        }

        for (int i = Math.max(seat, 0); isExact && i < (seat == EVERYBODY ? players.length : seat + 1); i++)
        {
            notice(i);
            needs[i] |= players[i] == null ? 0 : DELTA;
        }
    }

    void refuse(final int seat, final String reason)
    {
        final int start = writer.wrap(buffer, 0).putByte(GameShape.EVENT_MARK).putByte(GameShape.REFUSAL_EVENT).end();
        stage.send(seat, buffer, 0, start + buffer.putStringWithoutLengthUtf8(start, reason));
    }

    void write(final RunWriter out, final int[] state)
    {
        spectators.write(out);
        for (int seat = 0; seat < players.length; seat++)
        {
            // Noticing a player sooner changes nothing, so a snapshot has no effect on the game.
            notice(seat);
            out.putVarint(acks[seat]).putByte(needs[seat]);
        }

        if (isLarge)
        {
            out.putEnded(partCounts);
        }

        viewers.writePoints(out);
        views.write(out, state);
    }

    void read(final RunReader in, final int[] state)
    {
        publishedTick = Math.toIntExact(stage.tick());
        spectators.read(in);
        for (int seat = 0; seat < players.length; seat++)
        {
            players[seat] = stage.player(seat);
            acks[seat] = in.getVarint();
            needs[seat] = in.getByte();
        }

        if (isLarge)
        {
            in.getEnded(partCounts);
        }

        viewers.readPoints(in);
        views.read(in, state);
    }
}
