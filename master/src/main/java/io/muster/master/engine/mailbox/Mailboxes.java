package io.muster.master.engine.mailbox;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MailboxRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/**
 * The mailboxes of all users: the messages that each user has not received, in the order of their event numbers. An
 * empty mailbox takes no memory.
 * <p>
 * A message takes one record for each 64 bytes. Its records are consecutive in the user's group, and the first one
 * identifies the message.
 */
public final class Mailboxes
{
    /** No message. */
    public static final int NONE = Slab.NONE;

    /** Maximum number of records of one user: 4 KiB of messages. */
    public static final int RECORDS_PER_USER_MAX = 64;

    /** Records that each user may have even if the mailboxes of all users are more than half full. */
    public static final int RECORDS_PER_USER_MIN = 4;

    /** The limit for all users together is one record for each user, but not less than this. */
    private static final int RECORDS_OF_ALL_MIN = 1_024;
    private static final TableDefinition MAILBOXES =
        new TableDefinition("mailboxes", MailboxRecordDecoder.TEMPLATE_ID, MailboxRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.USERS_MAX, RECORDS_OF_ALL_MIN)
            .recordBytes(130)
            .firstLevel(4);
    private static final Field ID = MAILBOXES.id("id", MailboxRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field USER = MAILBOXES.number(
        "user", MailboxRecordDecoder.userIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field EVENT_SEQ =
        MAILBOXES.number("event-seq", MailboxRecordDecoder.eventSeqEncodingOffset(), Long.BYTES);
    private static final Field REQUEST_SEQ =
        MAILBOXES.number("request-seq", MailboxRecordDecoder.requestSeqEncodingOffset(), Long.BYTES);
    private static final Field TOPIC =
        MAILBOXES.number("topic", MailboxRecordDecoder.topicEncodingOffset(), Integer.BYTES);
    private static final Field MESSAGE_BYTES =
        MAILBOXES.number("bytes", MailboxRecordDecoder.messageBytesEncodingOffset(), Short.BYTES);
    private static final Field PART = MAILBOXES.internal(
        "part", MailboxRecordDecoder.partEncodingOffset(), MailboxRecordDecoder.partEncodingLength());

    private final Table table;
    private final Slab slab;
    private final GroupIndex byUser;

    /** @param tables receives the table of mailboxes. */
    public Mailboxes(final Tables tables)
    {
        table = tables.add(MAILBOXES);
        slab = table.slab();
        byUser = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, USER);
    }

    /** Returns the number of records that a message takes. */
    public static int recordsOf(final MailboxMessage message)
    {
        return recordsOf(message.length());
    }

    /** Returns the number of records that a message of a length in bytes takes. */
    public static int recordsOf(final int length)
    {
        return (length + PART.bytes() - 1) / PART.bytes();
    }

    /**
     * True if there is room for a message.
     *
     * Users with many messages share the first half of the records, so they cannot take the room of others. The second
     * half is reserved for users with few messages.
     *
     * @param recordsOfUser the records of the user, with the new message.
     * @param recordsOfAll  the records of all users, with the new message.
     */
    public boolean hasRoom(final int recordsOfUser, final int recordsOfAll)
    {
        return recordsOfUser <= RECORDS_PER_USER_MIN ?
            recordsOfAll <= slab.recordsMax() :
            recordsOfUser <= RECORDS_PER_USER_MAX && recordsOfAll <= slab.recordsMax() / 2;
    }

    /** Adds a message at the end of a user's mailbox, for which {@link #hasRoom}. */
    public void add(final long userId, final MailboxMessage message)
    {
        for (int at = 0; at < message.length(); at += PART.bytes())
        {
            final int record = table.allocate();
            slab.put(record, ID, table.takeId());
            slab.put(record, USER, userId);
            slab.put(record, EVENT_SEQ, message.eventSeq());
            slab.put(record, REQUEST_SEQ, message.requestSeq());
            slab.put(record, TOPIC, message.topic());
            slab.put(record, MESSAGE_BYTES, at == 0 ? message.length() : 0);
            slab.putText(record, PART, message.buffer(), at, Math.min(PART.bytes(), message.length() - at));
            table.link(record);
        }
    }

    /** Removes every message up to an event number. */
    public void removeUpTo(final long userId, final long eventSeq)
    {
        int record = byUser.first(userId);
        while (record != NONE && slab.get(record, EVENT_SEQ) <= eventSeq)
        {
            table.remove(record);
            record = byUser.first(userId);
        }
    }

    /** Removes the message of a topic, if there is one. */
    public void removeTopic(final long userId, final int topic)
    {
        int record = byUser.first(userId);
        while (record != NONE)
        {
            final int next = byUser.next(record);
            if (slab.get(record, TOPIC) == topic)
            {
                table.remove(record);
            }
            record = next;
        }
    }

    /** Removes the messages of all topics; the ordered ones stay. */
    public void removeTopics(final long userId)
    {
        int record = byUser.first(userId);
        while (record != NONE)
        {
            final int next = byUser.next(record);
            if (slab.get(record, TOPIC) != MailboxMessage.ORDERED)
            {
                table.remove(record);
            }
            record = next;
        }
    }

    /** Returns the oldest message of a user, or {@link #NONE}. */
    public int first(final long userId)
    {
        return byUser.first(userId);
    }

    /** Returns the message after this one, or {@link #NONE}. */
    public int next(final int message)
    {
        int record = byUser.next(message);
        while (record != NONE && slab.get(record, MESSAGE_BYTES) == 0)
        {
            record = byUser.next(record);
        }
        return record;
    }

    /** Returns the reply to a request, or {@link #NONE}. */
    public int replyTo(final long userId, final long requestSeq)
    {
        int message = first(userId);
        while (message != NONE && slab.get(message, REQUEST_SEQ) != requestSeq)
        {
            message = next(message);
        }
        return message;
    }

    /** Returns the event number of the latest reply that is followed by a number of others, or 0. */
    public long replySeqBefore(final long userId, final int laterReplies)
    {
        int left = replies(userId) - laterReplies;
        long eventSeq = 0;
        for (int message = first(userId); left > 0; message = next(message))
        {
            if (isReply(message))
            {
                eventSeq = eventSeq(message);
                left--;
            }
        }
        return eventSeq;
    }

    private int replies(final long userId)
    {
        int replies = 0;
        for (int message = first(userId); message != NONE; message = next(message))
        {
            replies += isReply(message) ? 1 : 0;
        }
        return replies;
    }

    private boolean isReply(final int message)
    {
        return slab.get(message, REQUEST_SEQ) != 0;
    }

    /** Returns the event number of a message. */
    public long eventSeq(final int message)
    {
        return slab.get(message, EVENT_SEQ);
    }

    /** Copies a message out of the mailbox. */
    public void read(final int message, final MailboxMessage copy)
    {
        final int length = (int)slab.get(message, MESSAGE_BYTES);
        int record = message;
        for (int at = 0; at < length; at += PART.bytes())
        {
            slab.buffer(record).getBytes(
                slab.offset(record) + PART.offset(), copy.buffer(), at, Math.min(PART.bytes(), length - at));
            record = byUser.next(record);
        }
        copy.set(eventSeq(message), slab.get(message, REQUEST_SEQ), (int)slab.get(message, TOPIC), length);
    }

    /** Returns the records of a user. */
    public int records(final long userId)
    {
        return byUser.count(userId);
    }

    /** Returns the records of all users. */
    public int records()
    {
        return slab.count();
    }
}
