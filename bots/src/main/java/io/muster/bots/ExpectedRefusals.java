package io.muster.bots;

import io.muster.codecs.RefusalCode;

/** Refusals that a correct player may receive because of other players or failed machines. */
final class ExpectedRefusals
{
    private ExpectedRefusals()
    {
    }

    static boolean atDisconnect(final RefusalCode code)
    {
        return switch (code)
        {
            case NONE, HEARTBEAT_MISSED, NODE_STOPPING, CONNECTIONS_FULL, MASTER_UNAVAILABLE, REGION_CUT -> true;
            default -> false;
        };
    }

    static boolean atSeat(final RefusalCode code)
    {
        return isAboutOneInstance(code) || switch (code)
        {
            case GAME_NODES_FULL, INSTANCES_FULL, GAME_TYPE_UNKNOWN, INSTANCE_NOT_STARTED, RATE_LIMITED,
                OVERLOADED, REGION_CUT -> true;
            default -> false;
        };
    }

    static boolean atLeave(final RefusalCode code)
    {
        return code == RefusalCode.NOT_SEATED || isAboutOneInstance(code);
    }

    static boolean atQuery(final RefusalCode code)
    {
        return switch (code)
        {
            case MASTER_UNAVAILABLE, QUERIES_FULL, POSITION_NOT_REACHED -> true;
            default -> false;
        };
    }

    /** An input may arrive after the end of its game. */
    static boolean atInput(final RefusalCode code)
    {
        return code == RefusalCode.NOT_SEATED || code == RefusalCode.GAME_FAILED || isAboutOneInstance(code);
    }

    /** True if the refusal follows from a database that is away. */
    static boolean withoutDatabase(final RefusalCode code)
    {
        return switch (code)
        {
            case STORE_AWAY, STORE_BEHIND, SAVE_PENDING, ACCOUNTS_AWAY -> true;
            default -> false;
        };
    }

    /** True if another instance may accept the player. */
    static boolean isAboutOneInstance(final RefusalCode code)
    {
        return switch (code)
        {
            case INSTANCE_FULL, INSTANCE_ENDED, INSTANCE_UNKNOWN, SEAT_DECLINED, GAME_NODE_LOST, NODE_DRAINING,
                INSTANCE_LOCKED, INSTANCE_CLOSED, INSTANCE_UNAVAILABLE -> true;
            default -> false;
        };
    }
}
