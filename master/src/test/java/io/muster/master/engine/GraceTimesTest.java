package io.muster.master.engine;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.FindPresencesEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PartyAction;
import io.muster.codecs.PartyChangedDecoder;
import io.muster.codecs.PresencesFoundDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserMessageDecoder;
import io.muster.codecs.player.Messages.AnswerPartyInvitation;
import io.muster.codecs.player.Messages.ChangeParty;
import io.muster.codecs.player.Messages.CreateParty;
import io.muster.codecs.player.Messages.InviteToParty;
import io.muster.codecs.player.PlayerRequest;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Games with a grace time of their own. The general time is ten seconds. */
class GraceTimesTest
{
    private static final int CROWD = 1_100;

    private TestLog log;
    private TestNode session;
    private TestNode game;
    private long changesPosition;

    @Test
    void shouldKeepASeatForTheTimeOfItsGame()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        playAndDetach(1, 3_600);
        log.advance(11_000);
        log.addRestoredReplica();

        IntStream.range(11, 3_599).forEach((i) -> tickSecond());
        assertEquals(1, log.engine().usersDetached());
        assertEquals(List.of(), game.receive());

        tickSecond();
        assertEquals(List.of("VacateSeat 1 user 1 USER_GONE", "StopInstance 1"), game.receive());
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldShowThePlayerOfflineAfterTheGeneralTimeUntilItLogsInAgain()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        playAndDetach(1, 60);
        presence();
        log.advance(9_900);
        assertEquals("IN_GAME, 0 changes", presence());

        log.advance(100);
        assertEquals("OFFLINE, 1 changes", presence());

        log.advance(40_000);
        session.send((it) -> it.enterAccount(99, 1, 0, "user1"));
        log.advance(30_000);
        assertEquals("IN_GAME, 1 changes", presence());
        assertEquals(List.of(), game.receive());
    }

    @Test
    void shouldTakeThePlayerOutOfItsPartyAfterTheGeneralTimeAtTheReleasedLevel()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        playAndDetach(1, 60);
        session.send((it) -> it.resume(1, 1, 1).enter(2, 902, "bob"));
        request(1, 2, new CreateParty());
        request(2, 1, new CreateParty());
        session.send((it) -> it.detach(1, 1));
        log.advance(9_900);
        assertEquals(List.of("1", "2"), parties());

        log.advance(100);
        request(2, 2, new InviteToParty().userId(1));

        assertEquals(List.of("2"), parties());
        assertEquals(1, log.engine().refusals(RefusalCode.USER_UNKNOWN));
        session.receive(UserMessageDecoder.TEMPLATE_ID, (event, offset) -> offset);
        session.send((it) -> it.resume(12, 1, 0));
        final List<String> told = session.receive(UserMessageDecoder.TEMPLATE_ID, GraceTimesTest::partyOf);
        assertEquals("GONE, 0 members", told.get(told.size() - 1));
    }

    @Test
    void shouldKeepThePlayerInItsPartyAsLongAsItKeepsItsSeat()
    {
        leadBobAndDetach();

        log.advance(20_000);
        log.addRestoredReplica();
        assertEquals("PROMOTED, 2 members", lastParty());
        session.send((it) -> it.resume(12, 1, 0));
        assertEquals("BACK, 2 members", lastParty());

        session.send((it) -> it.detach(1, 12));
        log.advance(59_900);
        assertEquals("AWAY, 2 members", lastParty());
        log.advance(100);
        assertEquals("GONE, 1 members", lastParty());
    }

    @Test
    void shouldLetAMemberLeadThatReturnsBeforeItsLapsedLeader()
    {
        leadBobAndDetach();
        log.advance(5_000);
        session.send((it) -> it.detach(2, 2));
        log.advance(6_000);

        session.send((it) -> it.resume(12, 2, 0));

        assertEquals("PROMOTED, 2 members", lastParty());
    }

    @Test
    void shouldLetAPlayerLeadThatJoinsThePartyOfALapsedLeader()
    {
        start(Capability.PARTIES_OF_KEPT_SEATS.level(), 12);
        playAndDetach(1, 60);
        session.send((it) -> it.resume(1, 1, 1).enter(2, 902, "bob"));
        request(1, 2, new CreateParty());
        request(1, 3, new InviteToParty().userId(2));
        session.send((it) -> it.detach(1, 1));
        log.advance(20_000);

        request(2, 1, new AnswerPartyInvitation().partyId(1).isAccepted(true));

        assertEquals("PROMOTED, 2 members", lastParty());
    }

    @Test
    void shouldNotLeaveThePartyToALapsedMember()
    {
        leadBobAndDetach();
        log.advance(20_000);

        request(2, 2, new ChangeParty().action(PartyAction.PROMOTE).userId(1));
        request(2, 3, new ChangeParty().action(PartyAction.KICK).userId(1));

        assertEquals("KICKED, 1 members", lastParty());
    }

    private void leadBobAndDetach()
    {
        start(Capability.PARTIES_OF_KEPT_SEATS.level(), 12);
        playAndDetach(1, 60);
        session.send((it) -> it.resume(1, 1, 1).enter(2, 902, "bob"));
        request(1, 2, new CreateParty());
        request(1, 3, new InviteToParty().userId(2));
        request(2, 1, new AnswerPartyInvitation().partyId(1).isAccepted(true));
        session.send((it) -> it.detach(1, 1));
    }

    private String lastParty()
    {
        return session.receive(UserMessageDecoder.TEMPLATE_ID, GraceTimesTest::partyOf).stream()
            .filter((it) -> !it.isEmpty()).toList().getLast();
    }

    @Test
    void shouldFreeOnlyTheSeatAfterAShorterTime()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        playAndDetach(1, 2);
        log.advance(1_900);
        assertEquals(List.of(), game.receive());

        log.advance(100);
        assertEquals(List.of("VacateSeat 1 user 1 USER_GONE", "StopInstance 1"), game.receive());
        assertEquals("SeatClosed 1 request 0 event 2 in 1 USER_GONE",
            session.exchange((it) -> it.resume(12, 1, 1)).get(1));
    }

    @Test
    void shouldGiveEachInstanceItsTimeAndRemoveAUserWithItsGame()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        List.of(0, 2, 20, 60).forEach((seconds) -> playAndDetach(log.engine().users() + 1, seconds));

        log.advance(10_000);
        assertEquals(2, log.engine().users());
        log.advance(10_000);
        assertEquals(1, log.engine().users());

        game.send((it) -> it.ended(4));
        log.advance(100);
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldKeepASeatThatIsGrantedToADetachedUser()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        session.send((it) -> it.enter(1, 901, "ann").create(1, 1, "arena", 0).detach(1, 1));
        game.send((it) -> it.startedWithGrace(1, 60).accepted(1, 1));

        log.advance(30_000);

        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldRunNoTimeWithoutASessionNode()
    {
        start(Capability.GAME_GRACE_TIMES.level(), 12);
        playAndDetach(1, 20);
        log.advance(11_000);
        session.send((it) -> it.deregister());
        log.advance(30_000);
        session.register();

        log.advance(19_900);
        assertEquals(1, log.engine().users());
        log.advance(100);
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldReachTheUsersBehindThoseOfOneTick()
    {
        start(Capability.GAME_GRACE_TIMES.level(), CROWD);
        IntStream.rangeClosed(1, CROWD).forEach((id) -> playAndDetach(id, id < CROWD ? 60 : 12));
        log.advance(11_000);
        log.addRestoredReplica();

        log.advance(1_100);

        assertEquals(CROWD - 1, log.engine().users());
    }

    @Test
    void shouldIgnoreTheTimeOfAGameAtTheReleasedLevel()
    {
        start(Capability.GAME_GRACE_TIMES.level() - 1, 12);
        playAndDetach(1, 60);

        log.advance(10_000);

        assertEquals(0, log.engine().users());
    }

    private void start(final int level, final int usersMax)
    {
        log = new TestLog(TestLog.SETTINGS.with(ClusterSetting.LEASE_MS, 120_000)
            .with(ClusterSetting.USERS_MAX, usersMax).with(ClusterSetting.INSTANCES_MAX, usersMax));
        log.raiseFeatureLevel(level);
        session = TestNode.session(log, 1).up();
        game = TestNode.game(log, 2, usersMax, "arena").up();
    }

    /** The user, its account, its connection and its instance have the same id. */
    private void playAndDetach(final int id, final int graceSeconds)
    {
        session.exchange((it) -> it.enterAccount(id, id, 0, "user" + id).create(id, 1, "arena", 0));
        game.exchange((it) -> it.startedWithGrace(id, graceSeconds).accepted(id, id));
        session.exchange((it) -> it.ack(id, 1).detach(id, id));
        game.receive();
    }

    private void request(final long userId, final long requestSeq, final PlayerRequest<?> request)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        session.send((it) -> it.request(userId, requestSeq, buffer, request.encode(buffer, 0, 0)));
    }

    /** Describes the state of a party in a message of a mailbox; empty for another message. */
    private static String partyOf(final DirectBuffer event, final int offset)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final UnsafeBuffer message = new UnsafeBuffer(0, 0);
        new UserMessageDecoder().wrapAndApplyHeader(event, offset, header).wrapMessage(message);
        if (header.wrap(message, 0).templateId() != PartyChangedDecoder.TEMPLATE_ID)
        {
            return "";
        }
        final PartyChangedDecoder party = new PartyChangedDecoder().wrapAndApplyHeader(message, 0, header);
        return party.change() + ", " + party.members().count() + " members";
    }

    private List<String> parties()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("parties").columns("id"), 0).rows;
    }

    private void tickSecond()
    {
        session.heartbeat();
        game.heartbeat();
        log.advanceByOneTick(1_000);
    }

    /** Returns the presence of the first account, and the number of changes since the last call. */
    private String presence()
    {
        final UnsafeBuffer query = new UnsafeBuffer(new byte[128]);
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindPresencesEncoder find = new FindPresencesEncoder()
            .wrapAndApplyHeader(query, 0, new MessageHeaderEncoder()).changesPosition(changesPosition);
        find.accountsCount(1).next().accountId(1);
        log.engine().query(query, 0, find.limit(), log.position(), result);

        final PresencesFoundDecoder found =
            new PresencesFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        changesPosition = found.changesPosition();
        final PresencesFoundDecoder.ChangesDecoder changes = found.changes();
        changes.forEach((change) -> {});
        return found.presences().next().state() + ", " + changes.count() + " changes";
    }
}
