package io.muster.bots.games;

import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.codecs.samples.ConnectFourBoardDecoder;
import io.muster.codecs.samples.ConnectFourMoveEncoder;
import io.muster.codecs.samples.GameOutcome;
import io.muster.codecs.samples.MessageHeaderDecoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Random;
import java.util.concurrent.TimeUnit;

/** Plays Connect Four with random valid moves. */
public final class ConnectFourStrategy implements GameStrategy
{
    private static final int COLUMNS = 7;
    private static final int ROWS = 6;
    private static final int COLUMN_BITS = ROWS + 1;
    private static final int WIN_COINS = 10;
    private static final int MOVE_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + ConnectFourMoveEncoder.BLOCK_LENGTH;

    /** An acknowledged move that is not on the board after this time is lost; another one continues the game. */
    private static final long MOVE_SHOWN_NS = TimeUnit.SECONDS.toNanos(2);

    private final Random random;
    private final long thinkMinNs;
    private final long thinkMaxNs;
    private final ConnectFourInputCheck inputCheck = new ConnectFourInputCheck();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MOVE_BYTES]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final ConnectFourMoveEncoder moveEncoder = new ConnectFourMoveEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ConnectFourBoardDecoder board = new ConnectFourBoardDecoder();
    private GameOutcome outcome = GameOutcome.WAITING;
    private long discs;
    private int moves;
    private boolean isMyTurn;
    private boolean isWinner;
    private boolean isMoveMade;
    private long moveSeq;
    private long moveAtNs;
    private String result;

    /**
     * @param random     source of all choices.
     * @param thinkMinNs shortest time before a move.
     * @param thinkMaxNs longest time before a move.
     */
    public ConnectFourStrategy(final Random random, final long thinkMinNs, final long thinkMaxNs)
    {
        this.random = random;
        this.thinkMinNs = thinkMinNs;
        this.thinkMaxNs = thinkMaxNs;
    }

    @Override
    public String gameType()
    {
        return "connect-four";
    }

    @Override
    public int createsOneIn()
    {
        return 3;
    }

    @Override
    public boolean isTicking()
    {
        return false;
    }

    @Override
    public void begin(final Player player, final long nowNs)
    {
        inputCheck.begin();
        outcome = GameOutcome.WAITING;
        discs = 0;
        moves = -1;
        isMyTurn = false;
        isWinner = false;
        isMoveMade = false;
        result = null;
    }

    @Override
    public void onOutput(final Player player, final Output output, final long nowNs)
    {
        board.wrapAndApplyHeader(output.payload(), 0, header);
        final boolean isNew = board.moves() != moves || board.outcome() != outcome;
        outcome = board.outcome();
        moves = board.moves();
        discs = board.discsOfSeat0() | board.discsOfSeat1();
        inputCheck.onShown(player.seat() == 0 ? board.discsOfSeat0() : board.discsOfSeat1());
        isWinner = outcome == (player.seat() == 0 ? GameOutcome.WON_BY_SEAT_0 : GameOutcome.WON_BY_SEAT_1);
        isMyTurn = outcome == GameOutcome.PLAYING && board.turn() == player.seat();
        if (isMoveMade && !isNew && output.ackedInputSeq() >= moveSeq)
        {
            isMoveMade = false;
            moveAtNs = nowNs + MOVE_SHOWN_NS;
        }
        if (isNew)
        {
            isMoveMade = false;
            moveAtNs = nowNs + thinkMinNs + (long)(random.nextDouble() * (thinkMaxNs - thinkMinNs));
        }
        if (isOver() && outcome != GameOutcome.ABANDONED)
        {
            result = outcome + " " + Long.toHexString(board.discsOfSeat0()) + " " +
                Long.toHexString(board.discsOfSeat1());
        }
    }

    @Override
    public void poll(final Player player, final long nowNs)
    {
        if (!isMyTurn || isMoveMade || nowNs - moveAtNs < 0)
        {
            return;
        }
        final int column = columnWithRoom();
        moveEncoder.wrapAndApplyHeader(buffer, 0, headerEncoder).column((short)column);
        final long inputSeq = player.input(buffer, 0, MOVE_BYTES);
        if (inputSeq != 0)
        {
            inputCheck.onSent(column);
            isMoveMade = true;
            moveSeq = inputSeq;
        }
    }

    @Override
    public boolean isWaitingForPlayers()
    {
        return outcome == GameOutcome.WAITING;
    }

    @Override
    public boolean isOver()
    {
        return outcome != GameOutcome.WAITING && outcome != GameOutcome.PLAYING;
    }

    @Override
    public String result()
    {
        return result;
    }

    @Override
    public void finish(final long acked)
    {
        inputCheck.conclude(acked, isOver());
    }

    @Override
    public long inputsLost()
    {
        return inputCheck.lost();
    }

    @Override
    public long inputsDuplicated()
    {
        return inputCheck.duplicated();
    }

    /** Each disc earns a coin. */
    @Override
    public long coinsEarned()
    {
        return inputCheck.shown() + (isWinner ? WIN_COINS : 0);
    }

    @Override
    public long coinsInDoubt()
    {
        final long unseen = inputCheck.sent() - inputCheck.shown();
        return isOver() || unseen <= 0 ? 0 : unseen + WIN_COINS;
    }

    /** Returns a column with a free cell; there is one while the game is running. */
    private int columnWithRoom()
    {
        int column = random.nextInt(COLUMNS);
        while ((discs & 1L << (column * COLUMN_BITS + ROWS - 1)) != 0)
        {
            column = (column + 1) % COLUMNS;
        }
        return column;
    }
}
