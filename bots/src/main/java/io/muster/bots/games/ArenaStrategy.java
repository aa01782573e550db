package io.muster.bots.games;

import io.muster.bots.load.InputPacer;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.ArenaStateDecoder;
import io.muster.codecs.samples.MessageHeaderDecoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Random;

/** Plays the arena with random moves. */
public final class ArenaStrategy implements GameStrategy
{
    private static final int SEATS_MAX = 256;
    private static final int MOVES_PER_COIN = 20;
    private static final int MOVE_BYTES = MessageHeaderEncoder.ENCODED_LENGTH + ArenaMoveEncoder.BLOCK_LENGTH;

    private final Random random;
    private final InputPacer pacer;
    private final ArenaInputCheck inputCheck = new ArenaInputCheck();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MOVE_BYTES]);
    private final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    private final ArenaMoveEncoder moveEncoder = new ArenaMoveEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ArenaStateDecoder state = new ArenaStateDecoder();
    private boolean isOver;
    private String result;

    /**
     * @param random source of all choices.
     * @param pacer  decides when a move is due.
     */
    public ArenaStrategy(final Random random, final InputPacer pacer)
    {
        this.random = random;
        this.pacer = pacer;
    }

    @Override
    public String gameType()
    {
        return "arena";
    }

    @Override
    public int createsOneIn()
    {
        return 8;
    }

    @Override
    public boolean isTicking()
    {
        return true;
    }

    @Override
    public void begin(final Player player, final long nowNs)
    {
        inputCheck.begin();
        isOver = false;
        result = null;
        pacer.begin(nowNs);
    }

    @Override
    public void onOutput(final Player player, final Output output, final long nowNs)
    {
        state.wrapAndApplyHeader(output.payload(), 0, header);
        isOver = state.ticksLeft() == 0;
        for (final ArenaStateDecoder.AvatarsDecoder avatar : state.avatars())
        {
            if (avatar.seat() == player.seat())
            {
                inputCheck.onShown(avatar.moves(), avatar.x(), avatar.y());
            }
        }
        if (isOver)
        {
            result = resultOf();
        }
    }

    @Override
    public void poll(final Player player, final long nowNs)
    {
        while (!isOver && pacer.isDue(nowNs))
        {
            final int dx = random.nextInt(3) - 1;
            final int dy = dx == 0 ? random.nextInt(2) * 2 - 1 : random.nextInt(3) - 1;
            moveEncoder.wrapAndApplyHeader(buffer, 0, headerEncoder).dx((byte)dx).dy((byte)dy);
            if (!pacer.onOffered(player.input(buffer, 0, MOVE_BYTES)))
            {
                return;
            }
            inputCheck.onSent(dx, dy);
        }
    }

    @Override
    public boolean isWaitingForPlayers()
    {
        return false;
    }

    @Override
    public boolean isOver()
    {
        return isOver;
    }

    @Override
    public String result()
    {
        return result;
    }

    @Override
    public void finish(final long acked)
    {
        pacer.finish(acked);
        inputCheck.conclude(acked, isOver);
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

    @Override
    public long coinsEarned()
    {
        return inputCheck.shown() / MOVES_PER_COIN;
    }

    @Override
    public long coinsInDoubt()
    {
        return isOver ? 0 : inputCheck.sent() / MOVES_PER_COIN - coinsEarned();
    }

    /** Returns all final positions in the order of the seats. Called once a round, so a text is cheap enough. */
    private String resultOf()
    {
        final String[] bySeat = new String[SEATS_MAX];
        state.sbeRewind();
        for (final ArenaStateDecoder.AvatarsDecoder avatar : state.avatars())
        {
            bySeat[avatar.seat()] = avatar.seat() + ":" + avatar.moves() + "@" + avatar.x() + "," + avatar.y();
        }
        final StringBuilder text = new StringBuilder();
        for (final String avatar : bySeat)
        {
            text.append(avatar == null ? "" : avatar + ' ');
        }
        return text.toString();
    }
}
