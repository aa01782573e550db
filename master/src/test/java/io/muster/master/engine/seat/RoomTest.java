package io.muster.master.engine.seat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RoomTest
{
    private static final Consumer<CreateRoomEncoder> JOINS = (room) -> room.joinsExisting(BooleanType.TRUE);
    private static final Consumer<CreateRoomEncoder> PRIVATE =
        (room) -> room.hasCode(BooleanType.TRUE).isUnlisted(BooleanType.TRUE);
    private static final long WRONG_CODE = Keyword.of("zzzzzz");

    private final TestLog log = new TestLog();
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 6, "chess2", "arena").up();

    RoomTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cid"));
    }

    @Test
    void shouldPutPlayersWhoAskAtOnceIntoOneRoomUntilItIsFull()
    {
        raise();
        session.send((it) -> it.create(1, 1, "chess2", 2));
        log.addRestoredReplica();
        session.send((it) -> it.createRoom(2, 1, "chess2", "", JOINS).createRoom(3, 1, "chess2", "", JOINS));

        assertEquals(List.of("OfferSeat 1 user 1 seat 0 ann", "OfferSeat 1 user 2 seat 1 bob",
            "OfferSeat 2 user 3 seat 0 cid"), offers());
    }

    @Test
    void shouldJoinOnlyARoomWithTheSameParameters()
    {
        raise();
        session.send((it) -> it.createRoom(1, 1, "arena", "dust", JOINS).createRoom(2, 1, "arena", "nuke", JOINS)
            .createRoom(3, 1, "arena", "nuke", JOINS));

        assertEquals(List.of("OfferSeat 1 user 1 seat 0 ann", "OfferSeat 2 user 2 seat 0 bob",
            "OfferSeat 2 user 3 seat 1 cid"), offers());
    }

    @Test
    void shouldKeepPlayersOutOfALockedRoomUntilItIsUnlocked()
    {
        startArena();
        game.send((it) -> it.describeRoom(1, true, false, ""));

        assertEquals(List.of(), found());
        assertEquals(
            List.of("Refused 2 request 1 event 1 INSTANCE_LOCKED"), session.exchange((it) -> it.join(2, 1, 1)));
        session.send((it) -> it.createRoom(2, 2, "arena", "", JOINS));
        assertEquals(List.of("OfferSeat 2 user 2 seat 0 bob"), offers());

        game.send((it) -> it.describeRoom(1, false, false, ""));
        assertEquals(List.of("1 seats-taken=1 seats-max=4"), found());
    }

    @Test
    void shouldAdmitToAnUnlistedRoomOnlyThoseWhoNameIt()
    {
        startArena();
        game.send((it) -> it.describeRoom(1, false, true, ""));
        session.send((it) -> it.createRoom(2, 1, "arena", "", JOINS).join(3, 1, 1));

        assertEquals(List.of(), found());
        assertEquals(List.of("OfferSeat 2 user 2 seat 0 bob", "OfferSeat 1 user 3 seat 1 cid"), offers());
    }

    @Test
    void shouldAdmitToAPrivateRoomOnlyByItsCode()
    {
        final long code = startPrivateRoom();
        log.addRestoredReplica();

        assertTrue(Keyword.text(code).matches("[2-9a-hjkmnp-z]{6}"), Keyword.text(code));
        assertEquals(List.of(), found());
        assertEquals(
            List.of("Refused 2 request 1 event 1 INSTANCE_UNKNOWN", "Refused 2 request 2 event 2 INSTANCE_UNKNOWN"),
            session.exchange((it) -> it.join(2, 1, 1).joinRoom(2, 2, 1, 0, true)));
        session.send((it) -> it.joinRoom(2, 3, 0, code, false));
        assertEquals(List.of("OfferSeat 1 user 2 seat 1 bob"), offers());
    }

    @Test
    void shouldRepeatTheCodeToAPlayerThatMissedItsGrant()
    {
        final long code = startPrivateRoom();

        assertTrue(session.exchange((it) -> it.resume(14, 1, 0))
            .contains("SeatGranted 1 request 1 event 1 in 1 arena seat 0/4 code " + Keyword.text(code)));
    }

    @Test
    void shouldLimitTheGuessesOfEachUser()
    {
        final long code = startPrivateRoom();
        for (int guess = 1; guess <= 5; guess++)
        {
            final long requestSeq = guess;
            assertEquals(List.of("Refused 2 request " + guess + " event " + guess + " CODE_UNKNOWN"),
                session.exchange((it) -> it.joinRoom(2, requestSeq, 0, WRONG_CODE, false)));
        }
        log.addRestoredReplica();

        assertEquals(List.of("Refused 2 request 6 event 6 CODES_TOO_MANY"),
            session.exchange((it) -> it.joinRoom(2, 6, 0, code, false).joinRoom(3, 1, 0, code, false)));
        for (int second = 0; second < 10; second++)
        {
            session.heartbeat();
            game.heartbeat();
            log.advance(1_000);
        }
        session.send((it) -> it.joinRoom(2, 7, 0, code, false));
        assertEquals(List.of("OfferSeat 1 user 3 seat 1 cid", "OfferSeat 1 user 2 seat 2 bob"), offers());
    }

    @Test
    void shouldAdmitSpectatorsToALockedRoomUpToItsLimit()
    {
        startArena();
        game.send((it) -> it.describeRoom(1, true, false, "final\033"));
        session.send((it) -> it.joinRoom(2, 1, 1, 0, true));
        game.send((it) -> it.accepted(1, 2));

        assertTrue(session.receive().contains("SeatGranted 2 request 1 event 1 in 1 arena seat 254/4"));
        assertEquals(List.of("Refused 3 request 1 event 1 SPECTATORS_FULL"),
            session.exchange((it) -> it.joinRoom(3, 1, 1, 0, true)));
        assertEquals(List.of("1 seats-taken=1 spectators=1 label=final?"), rows("seats-taken", "spectators", "label"));

        session.send((it) -> it.quit(2, 2, 1));
        assertEquals(List.of("1 seats-taken=1 spectators=0"), rows("seats-taken", "spectators"));
    }

    @Test
    void shouldGiveRoomsToInstancesOfTheEarlierLevel()
    {
        session.send((it) -> it.create(1, 1, "arena", 0));
        game.send((it) -> it.started(1).accepted(1, 1).describeRoom(1, true, true, "early"));
        session.receive();
        assertEquals(List.of("Refused 2 request 1 event 1 TEMPLATE_UNKNOWN"),
            session.exchange((it) -> it.createRoom(2, 1, "arena", "", JOINS)));
        assertEquals(1, found().size());

        raise();
        game.send((it) -> it.describeRoom(1, true, false, ""));
        log.addRestoredReplica();
        assertEquals(List.of(), found());
    }

    private void raise()
    {
        log.raiseFeatureLevel(FeatureLevel.ROOMS);
    }

    private void startArena()
    {
        raise();
        session.send((it) -> it.createRoom(1, 1, "arena", "", JOINS));
        game.exchange((it) -> it.started(1).accepted(1, 1));
        session.receive();
    }

    /** Returns the code. */
    private long startPrivateRoom()
    {
        raise();
        session.send((it) -> it.createRoom(1, 1, "arena", "", PRIVATE));
        final long code = game.receive(StartInstanceDecoder.TEMPLATE_ID, (buffer, offset) ->
            new StartInstanceDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder()).code()).get(0);
        game.exchange((it) -> it.started(1).accepted(1, 1));
        session.receive();
        return code;
    }

    private List<String> offers()
    {
        return game.receive().stream().filter((it) -> it.startsWith("OfferSeat")).toList();
    }

    private List<String> found()
    {
        return QueryResult.of(log.engine(), FindRecordsBuilder.open("arena"), 0).rows;
    }

    private List<String> rows(final String... columns)
    {
        final String[] all = Stream.concat(Stream.of("id"), Stream.of(columns)).toArray(String[]::new);
        return QueryResult.of(log.engine(), new FindRecordsBuilder("instances").columns(all), 0).rows;
    }
}
