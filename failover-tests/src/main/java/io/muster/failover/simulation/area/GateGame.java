package io.muster.failover.simulation.area;

import io.muster.failover.simulation.game.LedgerGameType;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;

/**
 * A game that sends players to other areas at random, and checks the state with which they arrive. A game of a
 * {@link LedgerGameType} inside it answers the inputs, and declines, removes, ends and fails.
 */
final class GateGame implements Game
{
    static final String NAME = "gate";
    static final int SEATS = 4;

    private static final int TRANSFERS_ONE_IN = 15;
    private static final int KEEPS_ONE_IN = 8;

    private final Type type;
    private final Game inner;
    private Stage stage;
    private boolean isHandingOver;

    /** Its type, which all game nodes share. */
    static final class Type implements GameType
    {
        LedgerGameType inner;
        boolean isRandom;

        @Override
        public String name()
        {
            return NAME;
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMax()
        {
            return SEATS;
        }

        @Override
        public boolean wantsStandby()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new GateGame(this);
        }
    }

    private GateGame(final Type type)
    {
        this.type = type;
        inner = type.inner.newGame();
    }

    @Override
    public void init(final Stage newStage)
    {
        stage = newStage;
        inner.init(stage);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return inner.joinAttempt(seat, player);
    }

    @Override
    public void join(final int seat, final Player player)
    {
        final DirectBuffer state = player.joinData();
        InvariantViolation.check(player.arrival() == Arrival.JOINED || state.equals(stateOf(player)),
            "TransferKeepsUser", "user " + player.userId() + " arrives without the state that was handed over");
        inner.join(seat, player);
    }

    @Override
    public DirectBuffer handOver(final int seat, final Destination destination)
    {
        isHandingOver = stage.random().nextInt(KEEPS_ONE_IN) != 0 || !type.isRandom;
        if (isHandingOver)
        {
            inner.handOver(seat, destination);
        }

        return isHandingOver ? stateOf(stage.player(seat)) : null;
    }

    private static DirectBuffer stateOf(final Player player)
    {
        return new UnsafeBuffer(("the state of " + player.userId()).getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        // Only a player that leaves by itself is promised that the game gets all its inputs.
        inner.leave(seat, player, isHandingOver ? LeaveReason.USER_GONE : reason);
        isHandingOver = false;
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        inner.input(seat, payload, offset, length);
    }

    @Override
    public void tick(final long tick)
    {
        inner.tick(tick);
        for (int seat = 0; seat < stage.seatsMax(); seat++)
        {
            if (stage.random().nextInt(TRANSFERS_ONE_IN) == 0 && type.isRandom)
            {
                stage.transfer(
                    seat, Destination.area(AreaFeature.AREAS.get(stage.random().nextInt(AreaFeature.AREAS.size()))));
            }
        }
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        return inner.snapshot(buffer, offset);
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        inner.restore(buffer, offset, length);
    }
}
