package io.muster.operations.local;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.node.error.CodedException;
import io.muster.node.link.ClusterRules;

/** The content of a node's status page: one flat JSON object with the values of its counters and texts. */
public record NodeStatus(NodeSpec spec, JsonNode values)
{
    /** A master that has applied the log up to this distance from its end can take the place of another one. */
    public static final long BEHIND_BYTES_MAX = 256 * 1024;

    /** Keys of the status page. */
    public static final String ROLE = "role";
    public static final String TERM = "leadership_term";
    public static final String TERM_AGE_MS = "leadership_term_ms";
    public static final String POSITION = "applied_position";
    public static final String FEATURE_LEVEL = "feature_level";
    public static final String LEVEL_SUPPORTED = "feature_level_supported";
    public static final String ENCRYPTION = "peer_encryption";
    public static final String NODES = "nodes";
    public static final String USERS = "users";
    public static final String INSTANCES = "instances";
    public static final String GAME_TYPES = "game_types";
    public static final String GAME_SEATS = "game_seats";

    /** True if this master reports that it is the leader. */
    public boolean isLeader()
    {
        return "leader".equals(text(ROLE));
    }

    /** Returns the role of a master, {@code leader} or {@code follower}; {@code up} for other nodes. */
    public String role()
    {
        return spec.kind() == ProcessKind.MASTER ? text(ROLE) : "up";
    }

    /**
     * Checks the status of a master. One of this release is below the lowest level only while it converts old data.
     *
     * @throws CodedException CLUSTER_TOO_OLD.
     */
    public void requireServedLevel()
    {
        if (number(FEATURE_LEVEL) < ClusterRules.LEVEL_MIN && number(LEVEL_SUPPORTED) <= ClusterRules.LEVEL_MIN)
        {
            throw ClusterRules.tooOld(number(FEATURE_LEVEL));
        }
    }

    /** Returns the leadership term of a master. */
    public long term()
    {
        return number(TERM);
    }

    /** Returns a value as text, or a dash if the page does not have it. */
    public String textOrDash(final String name)
    {
        return values.has(name) ? text(name) : "-";
    }

    /** Returns a number, or 0 if the page does not have it. */
    public long number(final String name)
    {
        return values.path(name).asLong();
    }

    /** Returns a text, or an empty one if the page does not have it. */
    public String text(final String name)
    {
        return values.path(name).asText();
    }
}
