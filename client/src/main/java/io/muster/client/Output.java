package io.muster.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** An output or a state of the game. Each player reuses one object, which is valid during the callback only. */
public final class Output
{
    final UnsafeBuffer payload = new UnsafeBuffer(0, 0);
    long instanceId;
    long outputSeq;
    long ackedInputSeq;
    long tick;

    Output()
    {
    }

    /** Returns the instance that sent it. */
    public long instanceId()
    {
        return instanceId;
    }

    /** Returns its number, from 1 for each player and instance, rising by one. */
    public long outputSeq()
    {
        return outputSeq;
    }

    /** Returns the last input that the game had received. */
    public long ackedInputSeq()
    {
        return ackedInputSeq;
    }

    /** Returns the tick of the instance in which it was sent. */
    public long tick()
    {
        return tick;
    }

    /** Returns the payload of the game, at most 4,096 bytes. */
    public DirectBuffer payload()
    {
        return payload;
    }
}
