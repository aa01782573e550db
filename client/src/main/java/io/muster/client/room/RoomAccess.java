package io.muster.client.room;

/** The ways in which other players reach a new room. */
public enum RoomAccess
{
    /** By lists and by its id. */
    LISTED(false, false),

    /** By lists, by its id and by its code. */
    LISTED_WITH_CODE(false, true),

    /** By its id alone. Ids are easy to guess. */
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
