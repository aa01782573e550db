package io.muster.codecs.seat;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;

/** Maps the causes that schema version 5 tells apart to the codes that earlier clients and programs know. */
public final class Causes
{
    /** The first version of the schema in which each cause has its own code. */
    public static final int SINCE_VERSION = 5;

    private Causes()
    {
    }

    /** Returns the reason that versions before 5 give for the same cause. */
    public static SeatReason earlier(final SeatReason reason)
    {
        return switch (reason)
        {
            case GAME_FAILED, CLOSED_BY_OPERATOR, NODE_DRAINED, ABANDONED -> SeatReason.INSTANCE_ENDED;
            case OUTPUTS_OVERRUN, TRANSFERRED -> SeatReason.REMOVED_BY_GAME;
            default -> reason;
        };
    }

    /** Returns the code that versions before 5 give for the same cause. */
    public static RefusalCode earlier(final RefusalCode code)
    {
        return switch (code)
        {
            case GAME_FAILED, INSTANCE_CLOSED -> RefusalCode.INSTANCE_ENDED;
            case INSTANCE_UNAVAILABLE -> RefusalCode.GAME_NODES_FULL;
            case KICKED -> RefusalCode.LOGGED_OUT;
            case INSTANCE_LOCKED, ACCOUNT_REQUIRED -> RefusalCode.SEAT_DECLINED;
            default -> code;
        };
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
