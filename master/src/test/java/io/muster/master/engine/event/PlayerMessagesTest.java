package io.muster.master.engine.event;

import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatClosedEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserMessageDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.directory.RolePart;
import io.muster.master.engine.mailbox.MailboxMessage;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlayerMessagesTest
{
    private static final int TOPIC = 7;

    private final SeatClosedEncoder closed = new SeatClosedEncoder();
    private final Directories directories = new Directories(TestLog.SETTINGS);
    private final Events events = new Events(directories);
    private final PlayerMessages players = events.players();
    private final List<String> sent = new ArrayList<>();
    private int user;

    @BeforeEach
    void attachAUser()
    {
        final Node session = directories.nodes().open(1, 1, new Registration(
            99, "localhost:1", "localhost:2", new RolePart.SessionPart(7000, 0, "localhost", "")), 0);
        user = directories.users().open(1, new UnsafeBuffer(new byte[]{ 'a' }), 0);
        directories.users().attach(user, session, 1);
        events.outboxes().observe(new EventObserver()
        {
            @Override
            public void onEvent(final int nodeId, final DirectBuffer event, final int length)
            {
                sent.add(textOf(new UserMessageDecoder().wrapAndApplyHeader(event, 0, new MessageHeaderDecoder())));
            }
        });
    }

    @Test
    void shouldNumberRepliesAndNotificationsInOneSequence()
    {
        notify(MailboxMessage.ORDERED, 11);
        reply(5, 12);
        notify(MailboxMessage.ORDERED, 13);

        assertEquals(
            List.of("event 1, request 0: 11", "event 2, request 5: 12", "event 3, request 0: 13"), sent);
    }

    @Test
    void shouldKeepAReplyForARepeatedRequestUntilItIsAcknowledged()
    {
        reply(5, 12);

        assertTrue(events.mailboxes().resendReply(user, 5));
        assertEquals(List.of("event 1, request 5: 12", "event 1, request 5: 12"), sent);

        events.mailboxes().onAck(user, 1);
        assertFalse(events.mailboxes().resendReply(user, 5));
    }

    @Test
    void shouldKeepOnlyTheNewestMessageOfATopic()
    {
        notify(TOPIC, 11);
        notify(MailboxMessage.ORDERED, 12);
        notify(TOPIC, 13);
        sent.clear();

        events.mailboxes().sendAll(user);

        assertEquals(List.of("event 2, request 0: 12", "event 3, request 0: 13"), sent);
    }

    private void reply(final long requestSeq, final long instanceId)
    {
        directories.users().applyRequest(user, requestSeq);
        encode(instanceId);
        players.reply(user, SeatClosedEncoder.requestSeqEncodingOffset(), SeatClosedEncoder.eventSeqEncodingOffset(),
            closed.limit());
    }

    private void notify(final int topic, final long instanceId)
    {
        encode(instanceId);
        players.notify(user, topic, SeatClosedEncoder.eventSeqEncodingOffset(), closed.limit());
    }

    private void encode(final long instanceId)
    {
        closed.wrapAndApplyHeader(players.buffer(), 0, players.header())
            .requestSeq(0).instanceId(instanceId).reason(SeatReason.LEFT);
    }

    private static String textOf(final UserMessageDecoder event)
    {
        final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
        event.wrapMessage(frame);
        final SeatClosedDecoder message =
            new SeatClosedDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        assertEquals(event.eventSeq(), message.eventSeq());
        assertEquals(event.requestSeq(), message.requestSeq());
        return "event " + message.eventSeq() + ", request " + message.requestSeq() + ": " + message.instanceId();
    }
}
