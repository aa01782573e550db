package io.muster.client.simulation.games;

import io.muster.client.Output;
import io.muster.client.Player;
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
    private final long pauseNs;
    private long nextNs;

    /**
     * @param inputs  a random one is sent each time; if empty, a number from 0 to 99.
     * @param pauseNs shortest time between two inputs; the longest is twice that.
     */
    public UnknownGameStrategy(
        final String gameType, final List<String> inputs, final Random random, final long pauseNs)
    {
        this.gameType = gameType;
        this.inputs = inputs;
        this.random = random;
        this.pauseNs = pauseNs;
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
        nextNs = nowNs;
    }

    @Override
    public void onOutput(final Player player, final Output output, final long nowNs)
    {
        // The format is unknown.
    }

    @Override
    public void poll(final Player player, final long nowNs)
    {
        if (nowNs - nextNs >= 0)
        {
            nextNs = nowNs + pauseNs + (long)(random.nextDouble() * pauseNs);
            final String text = inputs.isEmpty() ?
                Integer.toString(random.nextInt(NUMBERS)) : inputs.get(random.nextInt(inputs.size()));
            final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            player.input(new UnsafeBuffer(bytes), 0, bytes.length);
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
        // Nothing can be checked.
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
