package io.muster.session;

import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.FoundDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserDescribedDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PlayerQueryHandlerTest
{
    private final SessionFixture fixture = new SessionFixture("session.playerQueriesMax", "2");
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldFindInstances()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.find(11, "arena", 20));
        final FindRecordsDecoder query = nextFind();
        assertEquals(Keyword.of("instances"), query.table());
        assertEquals(20, query.recordsMax());
        assertEquals(SessionFixture.NODE_ID, query.nodeId());
        assertEquals("", query.gameType(), "an unknown game has no instances, and is no error");
        assertEquals(List.of("open-type TEXT 0 0"), conditionsOf(query));
        final List<String> columns = new ArrayList<>();
        query.columns().forEach((it) -> columns.add(Keyword.text(it.column())));
        assertEquals(List.of("id", "seats-taken", "seats-max"), columns);
        assertEquals("arena", query.text().replace("\0", ""));
        fixture.master.instancesFound(query.queryId(), 4_096, 70, 71);

        final FoundDecoder found = fixture.expectMessage(player, FoundDecoder.TEMPLATE_ID).found();
        assertEquals(11, found.queryId());
        assertEquals(4_096, found.position());
        final FoundDecoder.InstancesDecoder instances = found.instances();
        assertEquals(2, instances.count());
        assertEquals(70, instances.next().instanceId());
        assertEquals(1, instances.seatsTaken());
        assertEquals(2, instances.seatsMax());
        assertEquals(71, instances.next().instanceId());
    }

    @Test
    void shouldFindInstancesByAttributes()
    {
        final RawPlayer player = fixture.loggedIn(500)
            .sendMessage(PlayerFrameEncoder.findRated(11, "arena", -5, 9, "elo", "age"));
        final FindRecordsDecoder query = nextFind();
        assertEquals("arena", query.gameType());
        assertEquals(20, query.recordsMax());
        assertEquals(SessionFixture.NODE_ID, query.nodeId());
        assertEquals(List.of("open-type TEXT 0 0", "elo RANGE -5 9", "age RANGE -5 9"), conditionsOf(query));

        fixture.master.instancesFound(query.queryId(), 4_096, 70, 71);
        final FoundDecoder found = fixture.expectMessage(player, FoundDecoder.TEMPLATE_ID).found();
        assertEquals(11, found.queryId());
        assertEquals(4_096, found.position());
        final FoundDecoder.InstancesDecoder instances = found.instances();
        assertEquals(2, instances.count());
        assertEquals(70, instances.next().instanceId());
        assertEquals(1, instances.seatsTaken());
        assertEquals(71, instances.next().instanceId());
    }

    @Test
    void shouldForwardTheRefusalOfASearch()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.findRated(11, "arena", 1, 2,
            "colour"));
        fixture.master.queryRefused(nextFind().queryId(), RefusalCode.FIELD_UNKNOWN);

        assertEquals(11, fixture.expectRefused(player, RefusalCode.FIELD_UNKNOWN).queryId());
    }

    @Test
    void shouldDescribeThePlayersOwnUser()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.describeUser(11));
        final FindUserDecoder query = new FindUserDecoder().wrapAndApplyHeader(fixture.query().buffer(), 0, header);
        assertEquals(500, query.userId());
        fixture.master.userFound(query.queryId(), 4_096, 500);

        final UserDescribedDecoder described =
            fixture.expectMessage(player, UserDescribedDecoder.TEMPLATE_ID).userDescribed();
        assertEquals(11, described.queryId());
        assertEquals(4_096, described.position());
        assertEquals(500, described.userId());
        assertEquals(4, described.requestSeq());
        assertEquals(5, described.eventSeq());
        assertEquals(6, described.instanceId());
        assertEquals(1, described.seat());
    }

    @Test
    void shouldReadNoStateOlderThanTheUserHasSeen()
    {
        final RawPlayer player = fixture.loggedIn(500);
        final RawPlayer other = fixture.loggedIn(501);
        final long sent = fixture.backend.position;
        player.sendMessage(PlayerFrameEncoder.find(11, "arena", 20));
        final FindRecordsDecoder first = nextFind();
        assertEquals(sent, first.position());
        fixture.master.instancesFound(first.queryId(), 1_000_000);
        fixture.expectMessage(player, FoundDecoder.TEMPLATE_ID);

        // A later query result affects only the user that received it.
        player.sendMessage(PlayerFrameEncoder.find(12, "arena", 20));
        assertEquals(1_000_000, nextFind().position());
        other.sendMessage(PlayerFrameEncoder.find(13, "arena", 20));
        assertEquals(sent, nextFind().position());
    }

    @Test
    void shouldReportATimeout()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.find(11, "arena", 20));
        final long queryId = nextFind().queryId();
        fixture.backend.enqueue((listener) -> listener.onQueryTimeout(queryId));

        assertEquals(11, fixture.expectRefused(player, RefusalCode.MASTER_UNAVAILABLE).queryId());
    }

    @Test
    void shouldReportThatNoQueryCanBeSent()
    {
        fixture.backend.isQueriesFull = true;
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.find(11, "arena",
            20)).sendMessage(PlayerFrameEncoder.describeUser(12));

        assertEquals(11, fixture.expectRefused(player, RefusalCode.MASTER_UNAVAILABLE).queryId());
        assertEquals(12, fixture.expectRefused(player, RefusalCode.MASTER_UNAVAILABLE).queryId());
    }

    @Test
    void shouldForwardARefusalOfAReplica()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.describeUser(11));
        final FindUserDecoder query = new FindUserDecoder().wrapAndApplyHeader(fixture.query().buffer(), 0, header);
        fixture.master.queryRefused(query.queryId(), RefusalCode.USER_UNKNOWN);

        assertEquals(11, fixture.expectRefused(player, RefusalCode.USER_UNKNOWN).queryId());
    }

    @Test
    void shouldLimitThePendingQueriesOfAPlayer()
    {
        final RawPlayer player = fixture.loggedIn(500)
            .sendMessage(PlayerFrameEncoder.find(11, "arena", 1)).sendMessage(PlayerFrameEncoder.find(12, "arena",
                1)).sendMessage(PlayerFrameEncoder.find(13, "arena", 1));
        assertEquals(13, fixture.expectRefused(player, RefusalCode.RATE_LIMITED).queryId());

        fixture.master.instancesFound(nextFind().queryId(), 1);
        fixture.expectMessage(player, FoundDecoder.TEMPLATE_ID);
        nextFind();
        player.sendMessage(PlayerFrameEncoder.find(14, "arena", 1));
        nextFind();
    }

    @Test
    void shouldRefuseALimitOutOfRange()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.find(11, "arena",
            0)).sendMessage(PlayerFrameEncoder.find(12, "arena", 101));

        assertEquals(11, fixture.expectRefused(player, RefusalCode.LIMIT_OUT_OF_RANGE).queryId());
        assertEquals(12, fixture.expectRefused(player, RefusalCode.LIMIT_OUT_OF_RANGE).queryId());
        assertTrue(fixture.backend.queries.isEmpty());
    }

    @Test
    void shouldIgnoreResultsForDisconnectedPlayersAndDuplicates()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.find(11, "arena", 1));
        final long queryId = nextFind().queryId();
        player.close();
        fixture.command();
        fixture.master.instancesFound(queryId, 1);
        fixture.master.instancesFound(queryId, 1);
        fixture.master.queryRefused(0, RefusalCode.QUERIES_FULL);
        fixture.master.userFound(-1, 1, 500);
        fixture.step();

        final RawPlayer next = fixture.loggedIn(501).sendMessage(PlayerFrameEncoder.find(11, "arena", 1));
        fixture.master.instancesFound(nextFind().queryId(), 1);
        fixture.expectMessage(next, FoundDecoder.TEMPLATE_ID);
    }

    private static List<String> conditionsOf(final FindRecordsDecoder query)
    {
        final List<String> conditions = new ArrayList<>();
        query.conditions().forEach((it) -> conditions.add(
            Keyword.text(it.field()) + " " + it.test() + " " + it.low() + " " + it.high()));
        return conditions;
    }

    private FindRecordsDecoder nextFind()
    {
        return new FindRecordsDecoder().wrapAndApplyHeader(fixture.query().buffer(), 0, header);
    }
}
