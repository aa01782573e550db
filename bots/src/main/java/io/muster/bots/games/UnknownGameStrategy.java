package io.muster.bots.games;

import io.muster.bots.load.InputPacer;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

/**
 * Plays a game with unknown rules: sends texts as inputs, or valid inputs to a typed game, and leaves after some
 * seconds. It cannot check if the game handles its inputs correctly, but the ledger checks their order.
 */
public final class UnknownGameStrategy implements GameStrategy
{
    private static final int NUMBERS = 100;

    private final String gameType;
    private final List<String> inputs;
    private final Random random;
    private final InputPacer pacer;
    private Mirror mirror = new Mirror();
    /** The number of the first valid input to a typed game, or 0. */
    private long firstTypedSeq;

    /**
     * @param inputs  a random one is sent each time; if empty, a number from 0 to 99.
     * @param pacer   decides when an input is due.
     */
    public UnknownGameStrategy(
        final String gameType, final List<String> inputs, final Random random, final InputPacer pacer)
    {
        this.gameType = gameType;
        this.inputs = inputs;
        this.random = random;
        this.pacer = pacer;
    }

    @Override
    public String gameType()
    {
        return gameType;
    }

    @Override
    public int createsOneIn()
    {
        return 4;
    }

    @Override
    public boolean isTicking()
    {
        return false;
    }

    @Override
    public void begin(final Player player, final long nowNs)
    {
        mirror = new Mirror();
        firstTypedSeq = 0;
        pacer.begin(nowNs);
    }

    @Override
    public void onOutput(final Player player, final Output output, final long nowNs)
    {
        // The format is unknown.
    }

    @Override
    public void onState(final int key, final Output state)
    {
        try
        {
            if (key >= GameShape.SHAPE_KEY || mirror.shape() != null)
            {
                mirror.onState(key, state.payload());
            }
        }
        catch (final IllegalArgumentException ignore)
        {
            // A game of bytes may use the key of the types for anything.
        }
    }

    @Override
    public void poll(final Player player, final long nowNs)
    {
        boolean hasRoom = true;
        while (hasRoom && pacer.isDue(nowNs))
        {
            final DirectBuffer input = mirror.shape() == null ? nextText() : mirror.randomInput(random);
            final long seq = player.input(input, 0, input.capacity());
            firstTypedSeq = firstTypedSeq == 0 && mirror.shape() != null ? seq : firstTypedSeq;
            hasRoom = pacer.onOffered(seq);
        }
    }

    private DirectBuffer nextText()
    {
        final String text = inputs.isEmpty() ?
            Integer.toString(random.nextInt(NUMBERS)) : inputs.get(random.nextInt(inputs.size()));
        return new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The end of the game cannot be detected, so its players leave after some seconds. */
    @Override
    public boolean isWaitingForPlayers()
    {
        return true;
    }

    /** A slow machine needs seconds to learn the types of a game, and the game refuses the texts until then. */
    @Override
    public boolean hasPlayed(final long ackedInputSeq)
    {
        return mirror.shape() == null || firstTypedSeq > 0 && ackedInputSeq >= firstTypedSeq;
    }

    /** There is no known output. */
    @Override
    public boolean isOver()
    {
        return false;
    }

    @Override
    public boolean isKnown()
    {
        return false;
    }

    @Override
    public String result()
    {
        return null;
    }

    @Override
    public void finish(final long acked)
    {
        pacer.finish(acked);
    }

    @Override
    public long inputsLost()
    {
        return 0;
    }

    @Override
    public long inputsDuplicated()
    {
        return 0;
    }
}
