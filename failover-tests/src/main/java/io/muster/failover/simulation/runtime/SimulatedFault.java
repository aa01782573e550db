package io.muster.failover.simulation.runtime;

/**
 * Faults of a simulation. Those with weight 0 follow from others or from the network; the others are planned. Seeds
 * draw by the order of these constants, so new ones are added at the end.
 */
public enum SimulatedFault
{
    LOST(0, "a datagram is lost"),
    DOUBLED(0, "a datagram is duplicated"),
    LATE(0, "a datagram is reordered"),
    CUT_OFF(0, "a message is lost on a blocked link"),
    NO_ROOM(0, "a publication is back-pressured"),
    COMMIT_LOST(0, "entries that a leader had committed are missing in the next leader's log"),
    OUTBOX_FULL(0, "an outbox is full, and its node is declared down"),
    KILL_LEADER(6, "the leader crashes"),
    KILL_STANDBY(4, "a follower crashes"),
    PAUSE_REPLICA(5, "a replica stalls"),
    CUT_REPLICA(5, "a replica is isolated from the others"),
    CUT_ONE_WAY(5, "a replica receives nothing from another one"),
    STALE_TERM(3, "a member with a long stale log lets an isolated leader commit"),
    FLIP(2, "one replica applies an entry with a flipped bit"),
    LOSE_SNAPSHOT(3, "a replica crashes, and its newest snapshot is corrupt"),
    SNAPSHOT(8, "all replicas take a snapshot"),
    PAUSE_NODE(6, "a node stalls for longer than its lease"),
    RESTART_NODE(5, "a node crashes and restarts"),
    SET_BACK_NODE(2, "a node restarts with its clock set back"),
    DEAFEN_NODE(4, "a node receives nothing, and its outbox fills"),
    CUT_NODE(5, "a node and a replica cannot reach each other"),
    STOP_NODE(3, "a node deregisters and restarts"),
    OLD_SNAPSHOT(0, "a replica restores a snapshot of an older build"),
    CUT_PLAY(5, "a session node and a game node cannot reach each other"),
    REVOKE_KEYS(3, "the keys of a user or of all users are revoked"),
    KICK_USER(3, "an operator logs a user out"),
    OPERATE(8, "an operator requests, continues or cancels an operation"),
    OLD_NODE_REFUSED(0, "a node returns to its earlier build after an upgrade, and is refused"),
    SHORT_WRITE(0, "a lent socket accepts only a part of a write"),
    TAKE_BACK(0, "a gateway takes a lent socket back at a random moment");

    private final int weight;
    private final String description;

    SimulatedFault(final int weight, final String sentence)
    {
        this.weight = weight;
        this.description = sentence;
    }

    /** Relative frequency of a planned fault; 0: not planned. */
    public int weight()
    {
        return weight;
    }

    public String description()
    {
        return description;
    }
}
