package io.muster.benchmarks.connections;

import io.muster.benchmarks.Load;
import org.agrona.CloseHelper;

/** All players of the benchmark. Its commands are players that have taken a seat. */
record PlayerLoad(IdlePlayers idle, JoiningPlayers joining) implements Load
{
    @Override
    public int poll(final long nowNs)
    {
        return idle.poll(nowNs) + joining.poll(nowNs);
    }

    @Override
    public long commands()
    {
        return joining.joins();
    }

    @Override
    public void close()
    {
        CloseHelper.closeAll(joining, idle);
    }
}
