package io.muster.master.engine.command;

import io.muster.codecs.RefusalCode;

/** The result of applying a log entry. */
public enum ApplyResult
{
    /** The new commands were applied, or the batch was a heartbeat in order. */
    APPLIED(RefusalCode.NONE),

    /** All commands had been applied before. The lease and the acknowledgement were updated. */
    DUPLICATE(RefusalCode.NONE),

    /** The batch begins after the next expected command. It is refused, and CommandsWanted is sent once. */
    GAP(RefusalCode.NONE),

    /** No such node is up, and the batch does not register one. Nothing changed, and LinkRefused is due. */
    NODE_UNKNOWN(RefusalCode.NODE_UNKNOWN),

    /** A later incarnation has registered. Nothing changed, and LinkRefused is due. */
    INCARNATION_STALE(RefusalCode.INCARNATION_STALE),

    /** Another process with the same node id is running. Nothing changed, and LinkRefused is due. */
    NODE_ID_IN_USE(RefusalCode.NODE_ID_IN_USE),

    /** The maximum number of nodes is up. Nothing changed, and LinkRefused is due. */
    NODES_FULL(RefusalCode.NODES_FULL),

    /** A field of RegisterNode is out of range. Nothing changed, and LinkRefused is due. */
    REGISTRATION_MALFORMED(RefusalCode.REGISTRATION_MALFORMED),

    /** The registration has more new game types than there is room for. Nothing changed, and LinkRefused is due. */
    GAME_TYPES_FULL(RefusalCode.GAME_TYPES_FULL),

    /** A node does not support the feature level of the cluster, or the one to be set. Nothing changed. */
    BUILD_TOO_OLD(RefusalCode.BUILD_TOO_OLD),

    /** A ChangeSettings was based on settings that have changed since. Nothing changed. */
    SETTINGS_STALE(RefusalCode.SETTINGS_STALE),

    /** A RevokeKeys named a user that does not exist. Nothing changed. */
    USER_UNKNOWN(RefusalCode.USER_UNKNOWN),

    /** A DefineArea deletes an area that does not exist. Nothing changed, as for the next three. */
    AREA_UNKNOWN(RefusalCode.AREA_UNKNOWN),

    /** A DefineArea adds an area beyond the limit. */
    AREAS_FULL(RefusalCode.AREAS_FULL),

    /** A DefineArea names a game that no game node has. */
    GAME_TYPE_UNKNOWN(RefusalCode.GAME_TYPE_UNKNOWN),

    /** A DefineArea has a capacity that its game does not allow. */
    SEATS_OUT_OF_RANGE(RefusalCode.SEATS_OUT_OF_RANGE),

    /** A DefineArea was based on a definition that has changed since. Nothing changed. */
    AREA_STALE(RefusalCode.VERSION_CONFLICT),

    /** A ChangeVersion is refused, and its reply has the reason. Nothing changed. */
    VERSION_REFUSED(RefusalCode.VERSION_CONFLICT),
    /** The entry is no valid batch, or the node may not send one of its commands. Nothing changed. */
    MALFORMED(RefusalCode.FRAME_MALFORMED);

    private final RefusalCode code;

    ApplyResult(final RefusalCode code)
    {
        this.code = code;
    }

    /** Returns the code for LinkRefused, or NONE if the node is notified through its outbox. */
    public RefusalCode code()
    {
        return code;
    }

    /** True if nothing changed at all, the digest included. */
    public boolean isRefused()
    {
        return code != RefusalCode.NONE;
    }
}
