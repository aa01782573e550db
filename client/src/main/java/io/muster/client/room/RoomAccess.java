package io.muster.client.room;

/** The ways in which other players reach a new room. */
public enum RoomAccess
{
    /** By lists and by its id. */
    LISTED(false, false),

    /** By its id alone, which strangers cannot guess. */
    UNLISTED(true, false),

    /** By its code alone. */
    PRIVATE(true, true);

    final boolean isUnlisted;
    final boolean hasCode;

    RoomAccess(final boolean isUnlisted, final boolean hasCode)
    {
        this.isUnlisted = isUnlisted;
        this.hasCode = hasCode;
    }
}
