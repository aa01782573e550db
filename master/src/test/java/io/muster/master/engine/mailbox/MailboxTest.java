package io.muster.master.engine.mailbox;

import io.muster.codecs.CreateEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests of the messages that a user receives over several connections and session nodes. */
class MailboxTest
{
    private static final String SEATED = "SeatGranted 1 request 1 event 1 in 1 arena seat 0/4";

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode other = TestNode.session(log, 2).up();
    private final TestNode game = TestNode.game(log, 3, 3, "arena").up();

    MailboxTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        other.receive();
    }

    @Test
    void shouldApplyEachOfEightRequestsOnceWhenASessionNodeCrashes()
    {
        session.exchange((it) -> it.create(1, 1, "arena", 0).join(1, 2, 9).join(1, 3, 9).quit(1, 4, 9).join(1, 5, 9));
        session.register();
        final List<String> replies = new ArrayList<>(
            received(other.exchange((it) -> it.resume(21, 1, 0).join(1, 4, 9).join(1, 5, 9).join(1, 6, 9).create(1, 7,
            "go", 0))));
        other.exchange((it) -> it.detach(1, 21));
        game.send((it) -> it.started(1).accepted(1, 1));
        replies.addAll(received(session.exchange((it) -> it.resume(31, 1, 6).quit(1, 8, 1))));

        assertEquals(List.of(2L, 3L, 4L, 5L, 4L, 5L, 6L, 7L, 1L, 8L), requestsOf(replies));
        assertEquals(8, replies.stream().distinct().count(), "resent replies are equal");
        assertEquals(1, game.receive().stream().filter((it) -> it.startsWith("StartInstance")).count());
    }

    @Test
    void shouldRemoveAcknowledgedMessages()
    {
        seat();
        game.send((it) -> it.ended(1));
        session.receive();
        assertEquals(List.of(SEATED, closed(2, 1)), received(session.exchange((it) -> it.resume(12, 1, 0))));

        session.exchange((it) -> it.ack(1, 1));
        assertEquals(List.of(closed(2, 1)), received(session.exchange((it) -> it.resume(13, 1, 0))));
        session.exchange((it) -> it.join(1, 2, 2, 99));
        assertEquals(List.of("Refused 1 request 2 event 3 INSTANCE_UNKNOWN"),
            received(session.exchange((it) -> it.resume(14, 1, 0))));
    }

    @Test
    void shouldIgnoreAnAcknowledgementFromAnotherSessionNode()
    {
        seat();
        other.exchange((it) -> it.ack(1, 1).ack(99, 1));

        assertEquals(List.of(SEATED), received(session.exchange((it) -> it.resume(12, 1, 0))));
    }

    @Test
    void shouldTreatARequestOfVersion1AsAnAcknowledgement()
    {
        seat();
        game.send((it) -> it.ended(1));
        session.exchange((it) -> it.asVersion(1).join(1, 2, 99));

        assertEquals(List.of(closed(2, 1), "Refused 1 request 2 event 3 INSTANCE_UNKNOWN"),
            received(session.exchange((it) -> it.resume(12, 1, 0))));
    }

    @Test
    void shouldStoreOnlyTheLatestLostSeat()
    {
        seat();
        game.send((it) -> it.ended(1));
        session.exchange((it) -> it.asVersion(2).create(1, 2, "arena", 0));
        game.send((it) -> it.started(2).accepted(2, 1).ended(2));
        session.receive();

        assertEquals(
            List.of(SEATED, "SeatGranted 1 request 2 event 3 in 2 arena seat 0/4", closed(4, 2)),
            received(session.exchange((it) -> it.resume(12, 1, 0))));
    }

    @Test
    void shouldDropMessagesOfTopicsFirstWhenTheMailboxIsFull()
    {
        seat();
        session.exchange((it) -> it.ack(1, 1));
        game.send((it) -> it.ended(1));
        refuse(1, 2, 64);
        assertEquals(64, received(session.exchange((it) -> it.resume(12, 1, 0))).size());

        refuse(1, 65, 65);
        final List<String> missed = received(session.exchange((it) -> it.resume(13, 1, 0)));
        assertEquals("Refused 1 request 2 event 3 GAME_TYPE_UNKNOWN", missed.get(0));
        assertEquals("Resync 1 event 67 up to request 65", missed.get(64));
        assertTrue(missed.stream().noneMatch((it) -> it.startsWith("SeatClosed")), missed.toString());
    }

    @Test
    void shouldDropAllMessagesWhenTheMailboxIsFullOfReplies()
    {
        fill(1);
        refuse(1, 66, 66);
        assertEquals(
            List.of("Refused 1 request 66 event 66 GAME_TYPE_UNKNOWN", "Resync 1 event 67 up to request 66"),
            received(session.exchange((it) -> it.resume(12, 1, 0))));

        log.addRestoredReplica();
        refuse(1, 67, 67);
        assertEquals(3, received(session.exchange((it) -> it.resume(13, 1, 0))).size());
        assertEquals(List.of("Refused 1 request 67 event 68 GAME_TYPE_UNKNOWN"),
            received(session.exchange((it) -> it.ack(1, 67).resume(14, 1, 0))));
    }

    /** At most eight requests may be without a reply, so the ninth acknowledges the first reply. */
    @Test
    void shouldStoreEightRepliesForAPlayerThatNeverAcknowledges()
    {
        refuse(1, 1, 8);
        assertEquals(LongStream.rangeClosed(1, 8).boxed().toList(),
            requestsOf(received(session.exchange((it) -> it.resume(12, 1, 0)))));

        refuse(1, 9, 100);
        log.addRestoredReplica();
        assertEquals(LongStream.rangeClosed(93, 100).boxed().toList(),
            requestsOf(received(session.exchange((it) -> it.resume(13, 1, 0)))));
    }

    @Test
    void shouldNotDropMessagesOfOthersWhenManyPlayersStopAcknowledging()
    {
        for (int user = 2; user <= TestLog.SETTINGS.usersMax(); user++)
        {
            final int number = user;
            session.exchange((it) -> it.enter(100 + number, 900 + number, "silent " + number));
            fill(user);
        }
        refuse(1, 1, 4);

        assertEquals(List.of(1L, 2L, 3L, 4L), requestsOf(received(session.exchange((it) -> it.resume(12, 1, 0)))));
        final List<String> ofSilent = received(session.exchange((it) -> it.resume(13, 12, 0)));
        assertTrue(ofSilent.stream().anyMatch((it) -> it.startsWith("Resync")), ofSilent::toString);
    }

    /** Fills a mailbox: the player acknowledges its first message and none of the next 64. */
    private void fill(final long userId)
    {
        refuse(userId, 1, 1);
        session.exchange((it) -> it.ack(userId, 1));
        refuse(userId, 2, 65);
    }

    /** Sends requests that are refused with messages of one record each. */
    private void refuse(final long userId, final long firstSeq, final long lastSeq)
    {
        for (long seq = firstSeq; seq <= lastSeq; seq++)
        {
            final long requestSeq = seq;
            session.exchange((it) -> it.create(userId, requestSeq, "go", 0));
        }
    }

    @Test
    void shouldRemoveTheMailboxOfARemovedUser()
    {
        seat();
        final long digest = log.engine().digest();
        session.exchange((it) -> it.leave(1, 11).enter(12, 901, "ann"));

        assertEquals(List.of(), received(session.exchange((it) -> it.resume(13, 2, 0))));
        assertTrue(digest != log.engine().digest());
    }

    @Test
    void shouldRefuseATruncatedRequest()
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[1_024]);
        final CreateEncoder create = new CreateEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .requestSeq(1).putGameType(GameTypes.bytesOf("arena"), 0).seatsMax((short)0);
        create.attributesCount(0);
        create.putParameters(new byte[100], 0, 100).putJoinData(new byte[0], 0, 0);
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + create.encodedLength();

        for (int cut = 0; cut < length; cut++)
        {
            final int cutLength = cut;
            final List<String> received = session.exchange((it) -> it.request(1, cutLength + 1, message, cutLength));
            assertTrue(received.size() >= 1 && received.get(0).startsWith("Refused 1 request " + (cut + 1)),
                received.toString());
        }
        assertEquals(List.of("CommandsApplied " + (session.commandSeq() + 1)),
            session.exchange((it) -> it.request(1, length + 1, message, length)));
        assertEquals(1, log.engine().instances());
    }

    private void seat()
    {
        session.exchange((it) -> it.create(1, 1, "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1));
        session.receive();
        game.receive();
    }

    private static String closed(final long eventSeq, final long instanceId)
    {
        return "SeatClosed 1 request 0 event " + eventSeq + " in " + instanceId + " INSTANCE_ENDED";
    }

    /** Returns the messages to the player. */
    private static List<String> received(final List<String> events)
    {
        return events.stream().filter((it) -> it.matches("(SeatGranted|SeatClosed|Refused|Resync) .*")).toList();
    }

    private static List<Long> requestsOf(final List<String> replies)
    {
        return replies.stream().flatMapToLong((it) -> LongStream.of(
            Long.parseLong(it.replaceAll(".* request (\\d+) .*", "$1")))).boxed().toList();
    }
}
