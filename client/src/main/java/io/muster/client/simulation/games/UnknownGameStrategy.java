package io.muster.client.simulation.games;

import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.simulation.load.InputPacer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;

/**
 * Plays a game with unknown rules: sends texts as inputs, and leaves after some seconds. It cannot check if the game
 * handles its inputs correctly, but the ledger checks their order as for every game.
 */
public final class UnknownGameStrategy implements GameStrategy
{
    private static final int NUMBERS = 100;

    private final String gameType;
    private final List<String> inputs;
    private final Random random;
    private final InputPacer pacer;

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
        pacer.begin(nowNs);
    }

    @Override
    public void onOutput(final Player player, final Output output, final long nowNs)
    {
        // The format is unknown.
    }

    @Override
    public void poll(final Player player, final long nowNs)
    {
        boolean hasRoom = true;
        while (hasRoom && pacer.isDue(nowNs))
        {
            final String text = inputs.isEmpty() ?
                Integer.toString(random.nextInt(NUMBERS)) : inputs.get(random.nextInt(inputs.size()));
            final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            hasRoom = pacer.onOffered(player.input(new UnsafeBuffer(bytes), 0, bytes.length));
        }
    }

    /** The end of the game cannot be detected, so its players leave after some seconds. */
    @Override
    public boolean isWaitingForPlayers()
    {
        return true;
    }

    /** There is no known final output. */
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
