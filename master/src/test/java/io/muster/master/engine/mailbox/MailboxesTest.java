package io.muster.master.engine.mailbox;

import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.table.Tables;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MailboxesTest
{
    private static final int RECORDS_MAX = 200;
    private static final int TOPIC = 7;

    private final Tables tables = new Tables(EngineSettings.DEFAULT.values());
    private final Mailboxes mailboxes = new Mailboxes(tables);
    private final MailboxMessage message = new MailboxMessage();

    @BeforeEach
    void lowerTheLimit()
    {
        tables.get(0).slab().limit(RECORDS_MAX);
    }

    @Test
    void shouldReturnMessagesOfAnyLengthInOrder()
    {
        final List<String> added = new ArrayList<>();
        for (final int length : new int[]{ 8, 63, 64, 65, 128, MailboxMessage.BYTES_MAX })
        {
            assertTrue(add(1, added.size() + 1, MailboxMessage.ORDERED, length));
            added.add((added.size() + 1) + " of " + length);
        }
        assertTrue(add(2, 1, MailboxMessage.ORDERED, 64), "of another user");

        assertEquals(added, contentOf(1));
        assertEquals(1 + 1 + 1 + 2 + 2 + 15, mailboxes.records(1));
    }

    @Test
    void shouldTakeNoRecordForAnEmptyMailbox()
    {
        final long digest = tables.get(0).slab().digest();
        add(1, 1, MailboxMessage.ORDERED, 200);
        add(1, 2, TOPIC, 64);
        mailboxes.removeUpTo(1, 1);
        assertEquals(List.of("2 of 64"), contentOf(1));

        mailboxes.removeUpTo(1, 2);
        assertEquals(0, mailboxes.records());
        assertEquals(digest, tables.get(0).slab().digest());
    }

    @Test
    void shouldRemoveATopicAndLeaveTheOthers()
    {
        add(1, 1, TOPIC, 100);
        add(1, 2, MailboxMessage.ORDERED, 100);
        add(1, 3, TOPIC + 1, 100);

        mailboxes.removeTopic(1, TOPIC);
        assertEquals(List.of("2 of 100", "3 of 100"), contentOf(1));
        mailboxes.removeTopics(1);
        assertEquals(List.of("2 of 100"), contentOf(1));
    }

    @Test
    void shouldRefuseAMessageThatDoesNotFitWithoutAnyChange()
    {
        for (int i = 0; i < Mailboxes.RECORDS_PER_USER_MAX - 1; i++)
        {
            assertTrue(add(1, i + 1, MailboxMessage.ORDERED, 64));
        }
        final long digest = tables.get(0).slab().digest();
        assertFalse(add(1, 64, MailboxMessage.ORDERED, 65), "the user has room for one record");
        assertTrue(add(2, 1, MailboxMessage.ORDERED, 64 * 15));
        assertTrue(add(3, 1, MailboxMessage.ORDERED, 64 * 15));
        mailboxes.removeUpTo(3, 1);
        mailboxes.removeUpTo(2, 1);

        assertEquals(digest, tables.get(0).slab().digest());
    }

    @Test
    void shouldReserveHalfOfTheRecordsForUsersWithFewMessages()
    {
        for (int user = 1; user <= RECORDS_MAX / 20; user++)
        {
            assertTrue(add(user, 1, MailboxMessage.ORDERED, 640));
        }
        assertFalse(add(1, 2, MailboxMessage.ORDERED, 8), "users with many messages have half of the room");
        assertFalse(add(99, 1, MailboxMessage.ORDERED, 64 * Mailboxes.RECORDS_PER_USER_MIN + 1));

        for (int user = 100; user < 100 + RECORDS_MAX / 2 / Mailboxes.RECORDS_PER_USER_MIN; user++)
        {
            assertTrue(add(user, 1, MailboxMessage.ORDERED, 64 * Mailboxes.RECORDS_PER_USER_MIN));
        }
        assertFalse(add(99, 1, MailboxMessage.ORDERED, 8), "nothing is left");
        mailboxes.removeUpTo(5, 1);
        assertTrue(add(99, 1, MailboxMessage.ORDERED, 8));
    }

    @Test
    void shouldFindTheReplyToARequest()
    {
        message.set(4, 0, TOPIC, 8);
        mailboxes.add(1, message);
        message.set(5, 77, MailboxMessage.ORDERED, 100);
        mailboxes.add(1, message);
        message.set(6, 0, TOPIC + 1, 8);
        mailboxes.add(1, message);

        assertEquals(5, mailboxes.eventSeq(mailboxes.replyTo(1, 77)));
        assertEquals(Mailboxes.NONE, mailboxes.replyTo(1, 78));
    }

    @Test
    void shouldFindTheReplyBeforeTheLatestOnes()
    {
        for (int eventSeq = 1; eventSeq <= 6; eventSeq++)
        {
            message.set(eventSeq, eventSeq % 2, MailboxMessage.ORDERED, 100);
            mailboxes.add(1, message);
        }

        assertEquals(5, mailboxes.replySeqBefore(1, 0));
        assertEquals(1, mailboxes.replySeqBefore(1, 2));
        assertEquals(0, mailboxes.replySeqBefore(1, 3));
        assertEquals(0, mailboxes.replySeqBefore(2, 0));
    }

    private boolean add(final long userId, final long eventSeq, final int topic, final int length)
    {
        for (int i = 0; i < length; i++)
        {
            message.buffer().putByte(i, (byte)(eventSeq + i));
        }
        message.set(eventSeq, 0, topic, length);
        final int records = Mailboxes.recordsOf(message);
        final boolean hasRoom = mailboxes.hasRoom(mailboxes.records(userId) + records, mailboxes.records() + records);
        if (hasRoom)
        {
            mailboxes.add(userId, message);
        }
        return hasRoom;
    }

    private List<String> contentOf(final long userId)
    {
        final List<String> content = new ArrayList<>();
        for (int at = mailboxes.first(userId); at != Mailboxes.NONE; at = mailboxes.next(at))
        {
            mailboxes.read(at, message);
            for (int i = 0; i < message.length(); i++)
            {
                assertEquals((byte)(message.eventSeq() + i), message.buffer().getByte(i), "byte " + i);
            }
            content.add(message.eventSeq() + " of " + message.length());
        }
        return content;
    }
}
