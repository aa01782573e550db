package io.muster.game.instance;

import java.util.concurrent.FutureTask;

/** The loading of one instance's game. */
public final class LoadTask extends FutureTask<Void>
{
    private final long instanceId;

    public LoadTask(final long instanceId, final Runnable load)
    {
        super(load, null);
        this.instanceId = instanceId;
    }

    public long instanceId()
    {
        return instanceId;
    }

    /** A future would hide a fatal error, and the game would start without its data. So the error ends the thread. */
    @Override
    protected void setException(final Throwable thrown)
    {
        if (thrown instanceof VirtualMachineError fatal)
        {
            throw fatal;
        }
        super.setException(thrown);
    }
}
