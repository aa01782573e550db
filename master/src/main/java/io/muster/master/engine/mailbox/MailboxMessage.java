package io.muster.master.engine.mailbox;

import org.agrona.concurrent.UnsafeBuffer;

/** A message for a player, on its way into or out of a mailbox. Objects are reused. */
public final class MailboxMessage
{
    /** Longest message, header included, in bytes. */
    public static final int BYTES_MAX = 960;

    /** The topic of messages that are all delivered, in order. */
    public static final int ORDERED = 0;

    /** The topic of seats that were lost without a request. A new topic takes the next number, here. */
    public static final int SEAT_LOST = 1;
    /** The topic of the state of the user's party. */
    public static final int PARTY = 2;
    /** The topic of the user's invitations to parties. */
    public static final int PARTY_INVITATIONS = 3;
    /** The topic of the names in the user's party. */
    public static final int PARTY_NAMES = 7;
    /** The topic of the name of the user's account. */
    public static final int NAME = 8;

    /** The topic of journeys that have failed. */
    public static final int TRANSFER_FAILED = 9;

    /** The topic of transfers that have ended without a seat. Such a message must not replace that of the old seat. */
    public static final int TRANSFER_LOST = 10;

    /** The topic of invitations and applications to guilds. */
    public static final int GUILD_OFFER = 4;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BYTES_MAX]);
    private long eventSeq;
    private long requestSeq;
    private int topic;
    private int length;

    /**
     * Sets everything but the bytes, which are in {@link #buffer}.
     *
     * @param number  the event number of the message.
     * @param request the request that it replies to, or 0.
     * @param about   {@link #ORDERED}, or a topic of which only the newest message is stored.
     * @param bytes   of the message, header included.
     */
    public void set(final long number, final long request, final int about, final int bytes)
    {
        eventSeq = number;
        requestSeq = request;
        topic = about;
        length = bytes;
    }

    /** Returns the buffer that holds the message from 0 on, message header first. */
    public UnsafeBuffer buffer()
    {
        return buffer;
    }

    /** Returns the event number. */
    public long eventSeq()
    {
        return eventSeq;
    }

    /** Returns the request that this replies to, or 0. */
    public long requestSeq()
    {
        return requestSeq;
    }

    /** Returns the topic, or {@link #ORDERED}. */
    public int topic()
    {
        return topic;
    }

    /** Returns the length of the message in bytes. */
    public int length()
    {
        return length;
    }
}
