package io.muster.failover.simulation.game;

import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.game.Destination;
import io.muster.game.Game;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * A game that checks its inputs: it must receive each player's inputs once and in order. It numbers its outputs,
 * refuses some players, sometimes fails to start, and performs the actions that inputs request.
 */
final class LedgerGame implements Game
{
    private static final int NOBODY = -1;
    private static final int OUTPUT_EVERY_TICKS = 7;
    private static final int FLOOD_MAX = 700;
    private static final String[] MAPS = { "dust", "ice", "canyon" };

    private final UnsafeBuffer output = new UnsafeBuffer(new byte[LedgerPayload.BYTES]);
    private final LedgerGameType type;
    private final List<Runnable> atNextTick = new ArrayList<>();
    final BitSet releasedSeats = new BitSet();
    private Stage stage;
    private int[] players;
    private int[] stays;
    private int[] inputs;
    private int[] outputs;

    /** Ends an instance, as a defect of its game would. */
    private static final class DeliberateFailure extends RuntimeException
    {
        private static final long serialVersionUID = 1;

        private DeliberateFailure()
        {
            super("a game fails on purpose", null, false, false);
        }
    }

    LedgerGame(final LedgerGameType type)
    {
        this.type = type;
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        players = new int[stage.seatsMax()];
        stays = new int[players.length];
        inputs = new int[players.length];
        outputs = new int[players.length];
        if (!type.isFaultless() && stage.random().nextInt(20) == 0)
        {
            throw new DeliberateFailure();
        }
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return type.isFaultless() || (player.userId() + stage.tick()) % 9 != 0;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        releasedSeats.clear(seat);
        players[seat] = NOBODY;
        stays[seat] = 0;
        inputs[seat] = 0;
        outputs[seat] = 0;
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        if (reason == LeaveReason.LEFT && inputs[seat] > 0)
        {
            type.arrivals().onLeaveCalled(players[seat], stays[seat], inputs[seat], atNextTick::add);
        }
        players[seat] = NOBODY;
    }

    /** Keeps the player, unless a game around this one decides. */
    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        if (inputs[seat] > 0)
        {
            type.arrivals().onHandOver(players[seat], stays[seat], outputs[seat]);
        }

        return null;
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final int player = LedgerPayload.player(payload, offset);
        final int stay = LedgerPayload.stay(payload, offset);
        final int number = LedgerPayload.number(payload, offset);
        if (inputs[seat] == 0)
        {
            players[seat] = player;
            stays[seat] = stay;
        }
        if (players[seat] != player || stays[seat] != stay || number != inputs[seat] + 1)
        {
            throw new InvariantViolation("InputsOnce", "seat " + seat + " receives input " + number + " of player " +
                player +
                " in its stay " + stay + ", after input " + inputs[seat] + " of player " + players[seat] +
                " in its stay " + stays[seat]);
        }
        inputs[seat]++;
        type.counters().input();
        send(seat);
        grant(seat, type.arrivals().mayAct(player, stay, number, type.isFaultless()) ?
            LedgerPayload.action(payload, offset) : GameAction.NOTHING);
    }

    private void send(final int seat)
    {
        LedgerPayload.putOutput(output, players[seat], ++outputs[seat], inputs[seat]);
        stage.send(seat, output, 0, LedgerPayload.BYTES);
        type.arrivals().onOutputSent(players[seat], stays[seat], outputs[seat]);
    }

    private void grant(final int seat, final GameAction action)
    {
        switch (action)
        {
            case END -> stage.end();
            case RELEASE ->
            {
                stage.releaseSeat(seat);
                releasedSeats.set(seat);
                players[seat] = NOBODY;
            }
            case DESCRIBE -> describe(stage.random().nextInt(96));
            case FLOOD ->
            {
                for (int left = stage.random().nextInt(FLOOD_MAX); left > 0; left--)
                {
                    send(seat);
                }
            }
            case THROW -> throw new DeliberateFailure();
            default ->
            {
                // The output is enough.
            }
        }
    }

    /** Sets both attributes of an instance, one, or none. */
    private void describe(final int choice)
    {
        if (!type.declares())
        {
            return;
        }
        stage.description().tag(LedgerGameType.RANKED, (choice & 1) != 0);
        if ((choice & 2) != 0)
        {
            stage.description().set(LedgerGameType.MAP, MAPS[(choice >> 3) % MAPS.length]);
        }
        else
        {
            stage.description().clear(LedgerGameType.MAP);
        }
        if ((choice & 4) != 0)
        {
            stage.description().set(LedgerGameType.RATING, choice >> 3);
        }
    }

    /** Sends outputs now and then that no input requested. */
    @Override
    public void tick(final long tick)
    {
        atNextTick.forEach(Runnable::run);
        atNextTick.clear();
        for (int seat = 0; seat < inputs.length; seat++)
        {
            if ((tick + seat) % OUTPUT_EVERY_TICKS == 0 && inputs[seat] > 0 && players[seat] != NOBODY)
            {
                send(seat);
            }
        }
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        int at = offset;
        for (final int[] numbers : new int[][]{ players, stays, inputs, outputs })
        {
            for (final int number : numbers)
            {
                buffer.putInt(at, number);
                at += Integer.BYTES;
            }
        }
        return at - offset + type.writeVersion(buffer, at);
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        int at = offset;
        for (final int[] numbers : new int[][]{ players, stays, inputs, outputs })
        {
            for (int seat = 0; seat < numbers.length; seat++)
            {
                numbers[seat] = buffer.getInt(at);
                at += Integer.BYTES;
            }
        }
        type.readVersion(buffer, at, offset + length - at);
    }

    @Override
    public String toString()
    {
        return type.name() + " with inputs " + Arrays.toString(inputs);
    }
}
