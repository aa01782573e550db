package io.muster.master.engine.list;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRoomsEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListedRoomDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedDecoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.SeatReason;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.outbound.PendingQuery;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RoomListsTest
{
    private static final Consumer<FindRoomsEncoder> OPEN = (query) -> {};
    private static final Consumer<FindRoomsEncoder> ALL = (query) -> query.includesFull(BooleanType.TRUE);

    private final TestLog log = new TestLog(TestLog.SETTINGS
        .with(ClusterSetting.USERS_MAX, 20).with(ClusterSetting.INSTANCES_MAX, 20));
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 20, "arena").up();
    private Engine engine = log.engine();

    @Test
    void shouldIncludeFullAndLockedRoomsOnRequestButNeverUnlistedOrEndedOnes()
    {
        start(2, 1, 2, 2, 2);
        game.send((it) -> it.describeRoom(1, false, false, "duel").describeRoom(3, true, false, "")
            .describeRoom(4, false, true, "").over(5, SeatReason.INSTANCE_ENDED));

        assertEquals(List.of("1 1/2 duel"), find(OPEN));
        assertEquals(List.of("1 1/2 duel", "2 1/1", "3 1/2 locked"), find(ALL));
    }

    @Test
    void shouldFilterByAttributesAndTagsAndReturnThem()
    {
        game.send((it) -> it.declare("arena", "level:number", "#ranked"));
        start(2, 2, 1);
        game.send((it) -> it.describe(1, "level=3").describe(2, "level=7", "#ranked").describe(3, "level=7"));

        assertEquals(List.of("2 1/2 level=7 #ranked"), find(OPEN, "level", ConditionTest.EQUAL));
        assertEquals(List.of("2 1/2 level=7 #ranked", "3 1/1 level=7"), find(ALL, "level", ConditionTest.EQUAL));
        assertEquals(List.of("2 1/2 level=7 #ranked"), find(ALL, "ranked", ConditionTest.TAGGED));
    }

    @Test
    void shouldContinueAfterARoomEvenIfItHasEnded()
    {
        start(2, 2, 2, 2);
        for (final Consumer<FindRoomsEncoder> kind : List.of(OPEN, ALL))
        {
            assertEquals(List.of("1 1/2", "2 1/2", "more"), find(kind.andThen((it) -> it.roomsMax((short)2))));
            assertEquals(List.of("3 1/2", "4 1/2"), find(kind.andThen((it) -> it.afterInstanceId(2))));
        }

        game.send((it) -> it.ended(2));
        assertEquals(List.of("3 1/2", "4 1/2"), find(ALL.andThen((it) -> it.afterInstanceId(2))));
    }

    @Test
    void shouldListOldestFirstAfterARestoreEvenIfASlotWasReused()
    {
        start(2, 2);
        game.send((it) -> it.ended(1));
        session.exchange((it) -> it.create(1, 2, "arena", 2));
        game.exchange((it) -> it.started(3).accepted(3, 1));
        engine = log.addRestoredReplica();

        assertEquals(List.of("2 1/2", "3 1/2"), find(ALL));
    }

    @Test
    void shouldEndAPageThatIsFullOfLabels()
    {
        start(2, 2, 2, 2, 2, 2, 2, 2);
        for (int id = 1; id <= 8; id++)
        {
            final long instanceId = id;
            game.send((it) -> it.describeRoom(instanceId, false, false, "x".repeat(256)));
        }

        assertEquals("more", find(OPEN).get(6));
        assertEquals("more", find(ALL).get(6));
    }

    @Test
    void shouldRefuseWhatItCannotAnswer()
    {
        assertEquals(List.of("TEMPLATE_UNKNOWN"), find(OPEN));
        start(2);

        assertEquals(List.of("LIMIT_OUT_OF_RANGE"), find((it) -> it.roomsMax((short)101)));
        assertEquals(List.of("QUERY_MALFORMED"), find((it) -> it.afterInstanceId(-1)));
        assertEquals(List.of("QUERY_MALFORMED"), find(OPEN, "type", ConditionTest.TEXT));
        assertEquals(List.of("FIELD_UNKNOWN"), find(OPEN, "code", ConditionTest.EQUAL));
        assertEquals(List.of("GAME_TYPE_UNKNOWN"), find((it) -> it.gameType("go"), "level", ConditionTest.EQUAL));
        assertEquals(List.of(), find((it) -> it.gameType("go")));
    }

    /** Starts a room with one player for each number of seats. */
    private void start(final int... seats)
    {
        log.raiseFeatureLevel(FeatureLevel.ROOMS);
        for (int i = 1; i <= seats.length; i++)
        {
            final int id = i;
            session.exchange((it) -> it.enter(id, id, "user-" + id).create(id, 1, "arena", seats[id - 1]));
            game.exchange((it) -> it.started(id).accepted(id, id));
        }
    }

    private List<String> find(final Consumer<FindRoomsEncoder> options)
    {
        return find(options, null, null);
    }

    /** Runs a query as a replica does. @param name of a condition with the value 7, or null. */
    private List<String> find(final Consumer<FindRoomsEncoder> options, final String name, final ConditionTest test)
    {
        final FindRoomsEncoder query = new FindRoomsEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(new byte[256]), 0, new MessageHeaderEncoder())
            .queryId(11).gameType("arena").roomsMax((short)100);
        options.accept(query);
        final FindRoomsEncoder.ConditionsEncoder conditions = query.conditionsCount(name == null ? 0 : 1);
        if (name != null)
        {
            conditions.next().field(Keyword.of(name)).low(7).test(test);
        }

        final PendingQuery pending = new PendingQuery();
        assertTrue(pending.accept(query.buffer(), 0, query.region("").limit(), 0));
        pending.execute(engine, 0);
        assertTrue(FRAMES.isWhole(pending.result(), 0, pending.resultLength()));
        return linesOf(pending.result());
    }

    private static List<String> linesOf(final DirectBuffer result)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (header.wrap(result, 0).templateId() == QueryRefusedDecoder.TEMPLATE_ID)
        {
            return List.of(new QueryRefusedDecoder().wrapAndApplyHeader(result, 0, header).code().name());
        }

        final RoomsFoundDecoder found = new RoomsFoundDecoder().wrapAndApplyHeader(result, 0, header);
        final List<String> lines = new ArrayList<>();
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        for (final RoomsFoundDecoder.RoomsDecoder element : found.rooms())
        {
            element.wrapRoom(view);
            lines.add(lineOf(new ListedRoomDecoder().wrapAndApplyHeader(view, 0, header)));
        }
        if (found.hasMore() == BooleanType.TRUE)
        {
            lines.add("more");
        }

        return lines;
    }

    private static String lineOf(final ListedRoomDecoder room)
    {
        final StringBuilder line = new StringBuilder().append(room.instanceId()).append(' ').append(room.seatsTaken())
            .append('/').append(room.seatsMax()).append(room.isLocked() == BooleanType.TRUE ? " locked" : "");
        room.attributes().forEach((it) -> line.append(' ').append(Keyword.text(it.name()) + "=" + it.value()));
        room.tags().forEach((it) -> line.append(" #").append(Keyword.text(it.name())));
        final byte[] label = new byte[room.labelLength()];
        room.getLabel(label, 0, label.length);
        return line.append(' ').append(new String(label, StandardCharsets.US_ASCII)).toString().trim();
    }
}
