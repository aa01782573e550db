package io.muster.codecs.seat;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

/** Maps the reason for the end of a seat to a refusal. */
public final class Causes
{
    private Causes()
    {
    }

    /** Returns the code that refuses a join or an input after a seat was closed for a reason. */
    public static RefusalCode codeOf(final SeatReason reason)
    {
        return switch (reason)
        {
            case INSTANCE_ENDED, NODE_DRAINED, ABANDONED -> RefusalCode.INSTANCE_ENDED;
            case GAME_FAILED -> RefusalCode.GAME_FAILED;
            case CLOSED_BY_OPERATOR -> RefusalCode.INSTANCE_CLOSED;
            case GAME_NODE_LOST -> RefusalCode.GAME_NODE_LOST;
            default -> RefusalCode.NOT_SEATED;
        };
    }
}
