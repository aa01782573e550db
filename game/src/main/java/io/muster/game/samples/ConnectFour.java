package io.muster.game.samples;

import io.muster.codecs.samples.ConnectFourBoardEncoder;
import io.muster.codecs.samples.ConnectFourMoveDecoder;
import io.muster.codecs.samples.GameOutcome;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.BalanceChange;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import static io.muster.codecs.samples.GameOutcome.ABANDONED;
import static io.muster.codecs.samples.GameOutcome.DRAWN;
import static io.muster.codecs.samples.GameOutcome.PLAYING;
import static io.muster.codecs.samples.GameOutcome.WAITING;
import static io.muster.codecs.samples.GameOutcome.WON_BY_SEAT_0;
import static io.muster.codecs.samples.GameOutcome.WON_BY_SEAT_1;

/**
 * Connect Four: two seats, seven columns, six rows. It starts when both seats are taken, and a random number decides
 * who moves first. Both players receive every board, so both see the same result. A player who leaves a running game
 * abandons it. An account earns one of the {@link Coins} for each of its discs, and {@link #WIN_COINS} more for four in
 * a line. A spectator receives the present board, and then every board too.
 * <p>
 * A board has one bit per cell, {@code column * 7 + row}. The seventh row stays empty, so that lines cannot wrap around
 * the edge.
 */
public final class ConnectFour implements Game
{
    /** The coins for a win. */
    public static final int WIN_COINS = 10;

    /**
     * Describes the game to its host. It reacts to inputs only, so the tick interval is a player's maximum wait.
     */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "connect-four";
        }

        @Override
        public int ticksPerSecond()
        {
            return 20;
        }

        @Override
        public int seatsMin()
        {
            return 2;
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public int spectatorsMax()
        {
            return 8;
        }

        @Override
        public boolean usesStore()
        {
            return true;
        }

        @Override
        public boolean wantsStandby()
        {
            return true;
        }

        @Override
        public Game newGame()
        {
            return new ConnectFour();
        }
    }

    private static final int COLUMNS = 7;
    private static final int ROWS = 6;
    private static final int COLUMN_BITS = ROWS + 1;
    private static final int BOARD_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + ConnectFourBoardEncoder.BLOCK_LENGTH;

    private final SampleInput move = new SampleInput(
        ConnectFourMoveDecoder.TEMPLATE_ID, ConnectFourMoveDecoder.BLOCK_LENGTH);
    private final ConnectFourMoveDecoder moveDecoder = new ConnectFourMoveDecoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final ConnectFourBoardEncoder boardEncoder = new ConnectFourBoardEncoder();
    private final UnsafeBuffer board = new UnsafeBuffer(new byte[BOARD_BYTES]);

    private final long[] discs = new long[2];
    private final boolean[] isTaken = new boolean[2];
    private Stage stage;
    private GameOutcome outcome = WAITING;
    private int moves;
    private int turn;

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
        turn = stage.random().nextInt(2);
    }

    @Override
    public boolean joinAttempt(final int seat, final Player player)
    {
        return outcome == WAITING;
    }

    @Override
    public void join(final int seat, final Player player)
    {
        Coins.onJoin(stage, seat, player);
        isTaken[seat] = true;
        if (isTaken[1 - seat])
        {
            outcome = PLAYING;
        }
        showBoth();
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        isTaken[seat] = false;
        if (outcome == PLAYING)
        {
            endWith(ABANDONED);
        }
    }

    @Override
    public void spectatorJoined(final int spectator, final Player player)
    {
        encodeBoard();
        stage.sendToSpectator(spectator, board, 0, BOARD_BYTES);
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (!move.matches(payload, offset, length) || !drop(seat, moveDecoder.wrap(
            payload, move.bodyOffset(), move.blockLength(), move.version()).column()))
        {
            show(seat);
        }
    }

    @Override
    public void written(final int seat, final WriteOutcome written)
    {
        Coins.onWritten(stage, seat, written);
    }

    @Override
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        Coins.onChanged(stage, seat, change);
    }

    @Override
    public void tick(final long tick)
    {
        // The game changes only by moves.
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putLong(offset, discs[0]);
        buffer.putLong(offset + 8, discs[1]);
        buffer.putByte(offset + 16, (byte)moves);
        buffer.putByte(offset + 17, (byte)turn);
        buffer.putByte(offset + 18, (byte)outcome.value());
        buffer.putByte(offset + 19, (byte)(isTaken[0] ? 1 : 0));
        buffer.putByte(offset + 20, (byte)(isTaken[1] ? 1 : 0));
        return 21;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        discs[0] = buffer.getLong(offset);
        discs[1] = buffer.getLong(offset + 8);
        moves = buffer.getByte(offset + 16);
        turn = buffer.getByte(offset + 17);
        outcome = GameOutcome.get(buffer.getByte(offset + 18));
        isTaken[0] = buffer.getByte(offset + 19) != 0;
        isTaken[1] = buffer.getByte(offset + 20) != 0;
    }

    /** Drops a disc. Returns false when it is not this seat's turn, or the column is full or does not exist. */
    private boolean drop(final int seat, final int column)
    {
        if (outcome != PLAYING || seat != turn || column >= COLUMNS)
        {
            return false;
        }

        final int bottom = column * COLUMN_BITS;
        final int height = Long.bitCount((discs[0] | discs[1]) >>> bottom & (1L << ROWS) - 1);
        if (height == ROWS)
        {
            return false;
        }

        discs[seat] |= 1L << bottom + height;
        moves++;
        turn = 1 - seat;
        Coins.grant(stage, seat, 1, "disc");
        checkOutcome(seat);
        return true;
    }

    private void checkOutcome(final int seat)
    {
        if (hasFour(discs[seat]))
        {
            Coins.grant(stage, seat, WIN_COINS, "win");
            endWith(seat == 0 ? WON_BY_SEAT_0 : WON_BY_SEAT_1);
        }
        else if (moves == COLUMNS * ROWS)
        {
            endWith(DRAWN);
        }
        else
        {
            showBoth();
        }
    }

    private void endWith(final GameOutcome end)
    {
        outcome = end;
        showBoth();
        stage.result(end == WON_BY_SEAT_1 || !isTaken[0] ? 2 : 1, end == WON_BY_SEAT_0 || !isTaken[1] ? 2 : 1);
        stage.end();
    }

    /** True if there are four discs in a vertical, horizontal or diagonal line. */
    private static boolean hasFour(final long discs)
    {
        return hasLine(discs, 1) || hasLine(discs, COLUMN_BITS) ||
            hasLine(discs, COLUMN_BITS - 1) || hasLine(discs, COLUMN_BITS + 1);
    }

    private static boolean hasLine(final long discs, final int step)
    {
        final long pairs = discs & discs >>> step;
        return (pairs & pairs >>> 2 * step) != 0;
    }

    private void show(final int seat)
    {
        encodeBoard();
        stage.send(seat, board, 0, BOARD_BYTES);
    }

    private void showBoth()
    {
        encodeBoard();
        stage.broadcast(board, 0, BOARD_BYTES);
    }

    private void encodeBoard()
    {
        boardEncoder.wrapAndApplyHeader(board, 0, headerEncoder)
            .discsOfSeat0(discs[0])
            .discsOfSeat1(discs[1])
            .moves((short)moves)
            .turn((short)turn)
            .outcome(outcome);
    }
}
