package io.muster.session.friend;

/** The progress of the list of friends of one connection. */
final class ListState
{
    /** The list is stale until this load, or a later load, has been applied. */
    long wantedLoadId;
    long appliedLoadId;
    /** The loads since the list became stale. Each goes to the next world node. */
    int attempts;
    long dueNs;
    /** The player's latest ListFriends. No other call is refused if a load fails, since its change is stored. */
    long listCallId;
    /** Of the list that the player has received last. */
    long sentHash;
    /** True if the master has the player's blocks. */
    boolean isMirrored;
    /** True if the player receives the changes of its list and of presence. */
    boolean isSubscribed;

    boolean isStale()
    {
        return appliedLoadId < wantedLoadId;
    }

    void clear()
    {
        wantedLoadId = 0;
        listCallId = 0;
        sentHash = 0;
        isSubscribed = false;
    }
}
