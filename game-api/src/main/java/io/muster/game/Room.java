package io.muster.game;

import org.agrona.DirectBuffer;

/**
 * An instance as players find and enter it. The game controls who may enter, and what lists of rooms show.
 * <p>
 * Setting the same value again is cheap, so a game need not remember what it has set.
 */
public interface Room
{
    /** Maximum length of a {@link #label()}, in bytes. */
    int LABEL_BYTES_MAX = 256;

    /**
     * Locks or unlocks the room. A locked room refuses players with INSTANCE_LOCKED, without a call of
     * {@link Game#joinAttempt}, and gets no backfill. Spectators may still enter, and seated players may reconnect.
     * A lock never refuses the founders: the creator with its party, or the players of a new match.
     */
    void lock(boolean isLocked);

    /** True if the room accepts no more players. False at first. */
    boolean isLocked();

    /** Hides the room from the lists of players and from join-or-create, or shows it again. */
    void unlist(boolean isUnlisted);

    /** True if no list of players shows the room. A room begins so if its creator asks for that, or for a code. */
    boolean isUnlisted();

    /**
     * Sets the bytes that lists show of this room, such as a title. The bytes are copied. A change is published at most
     * once a second.
     *
     * @throws IllegalArgumentException when there are more than {@link #LABEL_BYTES_MAX} bytes.
     */
    void label(DirectBuffer label, int offset, int length);

    /** Sets the label to a text in UTF-8. A text of more than {@link #LABEL_BYTES_MAX} bytes is cut. */
    void label(String text);

    /** Returns the label, which is empty at first. Valid until the label is set again. */
    DirectBuffer label();

    /** Returns the code by which players join this room, in lower case; empty if its creator has requested none. */
    String code();
}
