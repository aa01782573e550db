package io.muster.failover.fault.game;

import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.Stage;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;

/** A game with a standby and with the defects of {@link PoisonInput}. The first byte of an input selects a defect. */
public final class PoisonGame implements GameType, Game
{
    static final String NAME = "poison";
    static final byte LOOP = 1;
    static final byte MEMORY = 2;
    static final byte EXIT = 3;
    static final byte LEAK = 4;

    private final List<byte[]> hoard = new ArrayList<>();
    private boolean leaks;

    @Override
    public String name()
    {
        return NAME;
    }

    @Override
    public int seatsMax()
    {
        return 1;
    }

    @Override
    public boolean wantsStandby()
    {
        return true;
    }

    @Override
    public Game newGame()
    {
        return new PoisonGame();
    }

    @Override
    public void init(final Stage stage)
    {
    }

    @Override
    public void input(final int seat, final DirectBuffer payload, final int offset, final int length)
    {
        final byte defect = payload.getByte(offset);
        while (defect == LOOP)
        {
            Thread.onSpinWait();
        }
        while (defect == MEMORY)
        {
            hoard.add(new byte[64 << 10]);
        }
        leaks = defect == LEAK;
        if (defect == EXIT)
        {
            exit();
        }
    }

    /** The node does not guard a method handle that is looked up, so this ends the process. */
    private static void exit()
    {
        try
        {
            MethodHandles.lookup().findStatic(System.class, "exit", MethodType.methodType(void.class, int.class))
                .invoke(0);
        }
        catch (final Throwable ex)
        {
            throw new IllegalStateException(ex);
        }
    }

    /** No single tick takes enough to be stopped. */
    @Override
    public void tick(final long tick)
    {
        for (long left = leaks ? Runtime.getRuntime().maxMemory() / 100 : 0; left > 0; left -= 64 << 10)
        {
            hoard.add(new byte[64 << 10]);
        }
    }

    @Override
    public int snapshot(final MutableDirectBuffer buffer, final int offset)
    {
        return 0;
    }

    @Override
    public void restore(final DirectBuffer buffer, final int offset, final int length)
    {
    }
}
