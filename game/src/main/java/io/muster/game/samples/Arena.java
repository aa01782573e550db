package io.muster.game.samples;

import io.muster.codecs.samples.ArenaMoveDecoder;
import io.muster.codecs.samples.ArenaStateEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.Attribute;
import io.muster.game.BalanceChange;
import io.muster.game.Game;
import io.muster.game.GameEvent;
import io.muster.game.GameType;
import io.muster.game.Leaderboard;
import io.muster.game.LeaveReason;
import io.muster.game.Player;
import io.muster.game.Stage;
import io.muster.game.WriteOutcome;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.List;

/**
 * Arena: up to 16 players move on a plane, and all of them receive all positions 20 times a second. A round lasts 200
 * ticks and starts when the first player joins. Spectators receive the same broadcasts, so they need no code.
 * <p>
 * An arena can be found by its hall (small, up to eight seats, or large), by the tick at which its round ends, and by
 * the tag "fresh" while at least half of the round remains.
 * <p>
 * For each seat it counts the applied moves and adds them up. So a player can verify from the last output alone that
 * none of its inputs was lost or applied twice. The plane is a torus; clients compute the wrapped coordinates from the
 * sums.
 * <p>
 * An account earns one of the {@link Coins} and a point on the {@link #LEADERBOARD} for each
 * {@link #MOVES_PER_COIN} applied moves.
 */
public final class Arena implements Game
{
    /** Ticks of a round: ten seconds. */
    public static final int ROUND_TICKS = 200;

    /** Number of moves that earn a coin. */
    public static final int MOVES_PER_COIN = 20;
    /** The leaderboard that adds up the points. It has no seasons. */
    public static final String LEADERBOARD = "arena";

    /** Describes the arena to its host. */
    public static final class Type implements GameType
    {
        @Override
        public String name()
        {
            return "arena";
        }

        @Override
        public int ticksPerSecond()
        {
            return 20;
        }

        @Override
        public int seatsMin()
        {
            return 1;
        }

        @Override
        public int seatsMax()
        {
            return 16;
        }

        @Override
        public List<Attribute> attributes()
        {
            return List.of(Attribute.word("hall"), Attribute.number("ends-tick"));
        }

        @Override
        public List<String> tags()
        {
            return List.of("fresh");
        }

        @Override
        public int spectatorsMax()
        {
            return 8;
        }

        @Override
        public List<Leaderboard> leaderboards()
        {
            return List.of(Leaderboard.sum(LEADERBOARD));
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
            return new Arena();
        }
    }

    private static final int STATE_BYTES_MAX = MessageHeaderEncoder.ENCODED_LENGTH + ArenaStateEncoder.BLOCK_LENGTH +
        ArenaStateEncoder.AvatarsEncoder.HEADER_SIZE + 16 * ArenaStateEncoder.AvatarsEncoder.sbeBlockLength();
    private static final int SMALL_SEATS_MAX = 8;
    private static final int SNAPSHOT_SEAT_BYTES = 8 + 4 + 4 + 1;

    private final GameEvent walked = new GameEvent("walked");
    private final SampleInput move = new SampleInput(ArenaMoveDecoder.TEMPLATE_ID, ArenaMoveDecoder.BLOCK_LENGTH);
    private final ArenaMoveDecoder moveDecoder = new ArenaMoveDecoder();
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final ArenaStateEncoder stateEncoder = new ArenaStateEncoder();
    private final UnsafeBuffer state = new UnsafeBuffer(new byte[STATE_BYTES_MAX]);

    private Stage stage;
    private boolean[] isTaken;
    private long[] moves;
    private int[] x;
    private int[] y;
    private int takenCount;
    private long lastTick;
    private long roundEndTick;

    @Override
    public void init(final Stage stage)
    {
        this.stage = stage;
        isTaken = new boolean[stage.seatsMax()];
        moves = new long[stage.seatsMax()];
        x = new int[stage.seatsMax()];
        y = new int[stage.seatsMax()];
        describe();
    }

    @Override
    public void join(final int seat, final Player player)
    {
        Coins.onJoin(stage, seat, player);
        isTaken[seat] = true;
        moves[seat] = 0;
        x[seat] = 0;
        y[seat] = 0;
        takenCount++;
        if (roundEndTick == 0)
        {
            roundEndTick = lastTick + ROUND_TICKS;
            describe();
        }
    }

    @Override
    public void leave(final int seat, final Player player, final LeaveReason reason)
    {
        isTaken[seat] = false;
        takenCount--;
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        if (!move.matches(payload, offset, length))
        {
            return;
        }

        moveDecoder.wrap(payload, move.bodyOffset(), move.blockLength(), move.version());
        final int dx = moveDecoder.dx();
        final int dy = moveDecoder.dy();
        if (isStep(dx) && isStep(dy))
        {
            moves[seat]++;
            x[seat] += dx;
            y[seat] += dy;
            if (moves[seat] % MOVES_PER_COIN == 0)
            {
                Coins.grant(stage, seat, 1, "moves");
                stage.score(stage.player(seat), LEADERBOARD, 1);
                stage.record(walked.by(stage.player(seat)).with("moves", moves[seat]));
            }
        }
    }

    @Override
    public void written(final int seat, final WriteOutcome outcome)
    {
        Coins.onWritten(stage, seat, outcome);
    }

    @Override
    public void balanceChanged(final int seat, final BalanceChange change)
    {
        Coins.onChanged(stage, seat, change);
    }

    @Override
    public void tick(final long tick)
    {
        lastTick = tick;
        if (roundEndTick == 0)
        {
            return;
        }

        describe();
        final int ticksLeft = (int)Math.max(0, roundEndTick - tick);
        stage.broadcast(state, 0, encodeState(ticksLeft));
        if (ticksLeft == 0)
        {
            stage.end();
        }
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        buffer.putLong(offset, lastTick);
        buffer.putLong(offset + 8, roundEndTick);
        int at = offset + 16;
        for (int seat = 0; seat < isTaken.length; seat++)
        {
            buffer.putByte(at, (byte)(isTaken[seat] ? 1 : 0));
            buffer.putLong(at + 1, moves[seat]);
            buffer.putInt(at + 9, x[seat]);
            buffer.putInt(at + 13, y[seat]);
            at += SNAPSHOT_SEAT_BYTES;
        }
        return at - offset;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
        lastTick = buffer.getLong(offset);
        roundEndTick = buffer.getLong(offset + 8);
        takenCount = 0;
        int at = offset + 16;
        for (int seat = 0; seat < isTaken.length; seat++)
        {
            isTaken[seat] = buffer.getByte(at) != 0;
            moves[seat] = buffer.getLong(at + 1);
            x[seat] = buffer.getInt(at + 9);
            y[seat] = buffer.getInt(at + 13);
            takenCount += isTaken[seat] ? 1 : 0;
            at += SNAPSHOT_SEAT_BYTES;
        }
        describe();
    }

    private void describe()
    {
        stage.description()
            .set("hall", stage.seatsMax() <= SMALL_SEATS_MAX ? "small" : "large")
            .tag("fresh", roundEndTick - lastTick >= ROUND_TICKS / 2 || roundEndTick == 0);
        if (roundEndTick != 0)
        {
            stage.description().set("ends-tick", roundEndTick);
        }
    }

    private static boolean isStep(final int distance)
    {
        return distance >= -1 && distance <= 1;
    }

    private int encodeState(final int ticksLeft)
    {
        final ArenaStateEncoder.AvatarsEncoder avatars = stateEncoder
            .wrapAndApplyHeader(state, 0, headerEncoder)
            .ticksLeft(ticksLeft)
            .avatarsCount(takenCount);
        for (int seat = 0; seat < isTaken.length; seat++)
        {
            if (isTaken[seat])
            {
                avatars.next().moves(moves[seat]).x(x[seat]).y(y[seat]).seat((short)seat);
            }
        }
        return MessageHeaderEncoder.ENCODED_LENGTH + stateEncoder.encodedLength();
    }
}
