package io.muster.master.engine.party;

import io.muster.codecs.AnswerPartyInvitationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangePartyEncoder;
import io.muster.codecs.CreatePartyEncoder;
import io.muster.codecs.InviteToPartyEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MirrorBlocksEncoder;
import io.muster.codecs.PartyAction;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.UserSeatedDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.codecs.seat.PartyLimits;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PartiesTest
{
    private final TestLog log = TestLog.atLevel(FeatureLevel.ROOMS);
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 6, "arena").up();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[512]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final long[] requestSeqs = new long[6];

    PartiesTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid"));
        create(1);
        invite(1, 2);
        accept(2, 1);
        log.addRestoredReplica();
    }

    @Test
    void shouldAdmitToOnlyOneOfTwoInvitingParties()
    {
        session.send((it) -> it.enter(14, 904, "dan"));
        create(3);
        invite(1, 4);
        invite(3, 4);
        accept(4, 2);
        accept(4, 1);

        assertEquals(1, log.engine().refusals(RefusalCode.ALREADY_IN_PARTY));
        assertEquals(List.of("1 leader=1 members=2", "2 leader=3 members=2"), parties());
    }

    @Test
    void shouldKeepADetachedLeaderAndEndWithTheLastMember()
    {
        session.send((it) -> it.detach(1, 11));
        session.send((it) -> it.resume(15, 1, 0));
        assertEquals(List.of("1 leader=1 members=2"), parties());

        leave(1);
        assertEquals(List.of("1 leader=2 members=1"), parties());
        leave(2);
        assertEquals(List.of(), parties());
    }

    @Test
    void shouldGrantSeatsOnlyAfterTheGameHasAcceptedAllMembers()
    {
        requestRoom();
        assertEquals(0, count(session, UserSeatedDecoder.TEMPLATE_ID));

        game.send((it) -> it.accepted(1, 2));
        assertEquals(2, count(session, UserSeatedDecoder.TEMPLATE_ID));
    }

    @Test
    void shouldSeatNobodyIfTheGameDeclinesOneMember()
    {
        requestRoom();
        game.send((it) -> it.declined(1, 2));

        assertEquals(0, count(session, UserSeatedDecoder.TEMPLATE_ID));
        assertEquals(1, log.engine().refusals(RefusalCode.SEAT_DECLINED));
        assertEquals(1, count(game, VacateSeatDecoder.TEMPLATE_ID));
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldHideAnInvitationAcrossABlockWithoutARefusalForTheLeader()
    {
        TestNode.world(log, 3).up().send((it) -> it.offerStore(7, 8, 9, 0));
        session.send((it) -> it.enterAccount(14, 40, 1, "dan").enterAccount(15, 50, 1, "eve"));
        session.send((it) -> it.add((command, at) ->
        {
            final MirrorBlocksEncoder blocks = new MirrorBlocksEncoder().wrapAndApplyHeader(command, at, header)
                .userId(5).afterId(0).lastId(Long.MAX_VALUE);
            blocks.blockedCount(1).next().accountId(40);
            return blocks.encodedLength();
        }));
        create(4);
        invite(4, 5);
        assertEquals(List.of("2 user=5"), rows("party-offers", "id", "user"));
        assertEquals(0, messagesFor(5));

        accept(5, 2);
        assertEquals(1, log.engine().refusals(RefusalCode.PARTY_INVITATION_UNKNOWN));
    }

    @Test
    void shouldEndAnInvitationAfterAMinute()
    {
        invite(1, 3);
        idle(PartyLimits.INVITATION_MS - 1_000);
        assertEquals(List.of("2 user=3"), rows("party-offers", "id", "user"));

        idle(1_000);
        assertEquals(List.of(), rows("party-offers", "id", "user"));
    }

    @Test
    void shouldSendTheStateLaterToANodeWhoseOutboxIsHalfFull()
    {
        final TestNode other = TestNode.session(log, 4).up();
        other.send((it) -> it.resume(21, 2, 0));
        while (!other.outbox().isHalfFull())
        {
            toggleReady();
        }
        final int bytes = other.outbox().bytes();
        toggleReady();
        assertEquals(bytes, other.outbox().bytes());

        count(other, UserMessageDecoder.TEMPLATE_ID);
        other.heartbeat();
        log.advance(100);
        assertEquals(2, count(other, UserMessageDecoder.TEMPLATE_ID), "the names and the state");
    }

    @Test
    void shouldNotKnowPartiesAtAnEarlierLevel()
    {
        final TestLog earlier = new TestLog();
        final int length = new ChangePartyEncoder().wrapAndApplyHeader(buffer, 0, header).limit();
        TestNode.session(earlier, 1).up().send((it) -> it.enter(11, 901, "ann").request(1, 1, buffer, length));

        assertEquals(1, earlier.engine().refusals(RefusalCode.TEMPLATE_UNKNOWN));
    }

    private void toggleReady()
    {
        count(session, UserMessageDecoder.TEMPLATE_ID);
        request(1, new ChangePartyEncoder().wrapAndApplyHeader(buffer, 0, header)
            .action(requestSeqs[1] % 2 == 0 ? PartyAction.READY : PartyAction.NOT_READY).limit());
    }

    private void idle(final long durationMs)
    {
        for (long leftMs = durationMs; leftMs > 0; leftMs -= 1_000)
        {
            session.heartbeat();
            log.advanceByOneTick(1_000);
        }
    }

    private long messagesFor(final long userId)
    {
        return session.receive(UserMessageDecoder.TEMPLATE_ID, (event, offset) ->
            new UserMessageDecoder().wrapAndApplyHeader(event, offset, new MessageHeaderDecoder()).userId())
            .stream().filter((id) -> id == userId).count();
    }

    private void requestRoom()
    {
        session.send((it) ->
            it.createRoom(1, ++requestSeqs[1], "arena", "", (room) -> room.isForParty(BooleanType.TRUE)));
        game.send((it) -> it.started(1).accepted(1, 1));
    }

    private static int count(final TestNode node, final int templateId)
    {
        return node.receive(templateId, (event, offset) -> offset).size();
    }

    private List<String> parties()
    {
        return rows("parties", "id", "leader", "members");
    }

    private List<String> rows(final String table, final String... columns)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table).columns(columns), 0).rows;
    }

    private void create(final int userId)
    {
        request(userId, new CreatePartyEncoder().wrapAndApplyHeader(buffer, 0, header)
            .sizeMax((short)0).isOpen(BooleanType.TRUE).needsReady(BooleanType.FALSE).limit());
    }

    private void invite(final int userId, final long invitedId)
    {
        request(userId,
            new InviteToPartyEncoder().wrapAndApplyHeader(buffer, 0, header).userId(invitedId).name("").limit());
    }

    private void accept(final int userId, final long partyId)
    {
        request(userId, new AnswerPartyInvitationEncoder().wrapAndApplyHeader(buffer, 0, header)
            .partyId(partyId).isAccepted(BooleanType.TRUE).limit());
    }

    private void leave(final int userId)
    {
        request(userId,
            new ChangePartyEncoder().wrapAndApplyHeader(buffer, 0, header).action(PartyAction.LEAVE).limit());
    }

    private void request(final int userId, final int length)
    {
        session.send((it) -> it.request(userId, ++requestSeqs[userId], buffer, length));
    }
}
