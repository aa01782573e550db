package io.muster.master.engine.area;

import io.muster.codecs.AnswerPartyInvitationEncoder;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.CreatePartyEncoder;
import io.muster.codecs.DefineAreaEncoder;
import io.muster.codecs.InviteToPartyEncoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LayerPolicy;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestTransferEncoder;
import io.muster.codecs.SeatHandedOverEncoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TravelEncoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The users 1 to 6 enter areas of the game arena. A restored replica follows each test from its middle. */
class AreasTest
{
    private static final int IDLE_MS = 1_000;
    private static final int STATE_BYTES = 5;

    private final TestLog log = TestLog.atLevel(FeatureLevel.SURVIVAL);
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode game = TestNode.game(log, 2, 6, "arena").up();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    private final long[] requestSeqs = new long[7];

    AreasTest()
    {
        IntStream.rangeClosed(1, 6).forEach((id) -> session.exchange((it) -> it.enter(10 + id, 900 + id, "u" + id)));
        ordered();
        define("town", "arena", 3, 1, 2, LayerPolicy.FILL);
        define("cave", "arena", 2, 0, 1, LayerPolicy.FILL);
    }

    @Test
    void shouldOpenLayersUpToTheLimitAndKeepTheReserve()
    {
        assertEquals(List.of(1L, 1L, 2L, 2L, 0L), enter("town", 1, 2, 3, 4, 5));
        assertEquals(List.of("Refused 5 request 1 event 1 AREA_FULL"), told());
        assertEquals(List.of("1 area=town players=2 node=2", "2 area=town players=2 node=2"), rows("layers"));
    }

    /** Release 25af58f2 does so, and both builds must have the same digest during an upgrade. */
    @Test
    void shouldStoreADefinitionWithTheVersionOfItsSender()
    {
        define("hall", "arena", 2, 0, 1, LayerPolicy.FILL);
        final String sent = buffer.getStringWithoutLengthAscii(0, DefineAreaEncoder.BLOCK_LENGTH);
        final StringBuilder snapshot = new StringBuilder();

        log.engine().writeSnapshot((record, at, length) ->
            snapshot.append(record.getStringWithoutLengthAscii(at, length)));

        assertTrue(snapshot.toString().contains(sent));
    }

    @Test
    void shouldRefuseADefinitionThatIsBasedOnAnEarlierOneFromLevel6()
    {
        assertEquals(ApplyResult.APPLIED, replace("town", -1));
        log.raiseFeatureLevel(Capability.CHECKED_AREA_CHANGES.level());

        assertEquals(ApplyResult.AREA_STALE, replace("town", -1));
        assertEquals(ApplyResult.APPLIED, replace("town", 3));
        assertEquals(ApplyResult.AREA_STALE, replace("town", 3));
        assertEquals(ApplyResult.AREA_STALE, replace("hall", 4));
        assertEquals(ApplyResult.APPLIED, replace("hall", -1));
        assertEquals(ApplyResult.APPLIED, replace("hall", 0));
    }

    /** The definition has the maximum number of parameters, which must fit into the record. */
    private ApplyResult replace(final String area, final long replacedId)
    {
        final DefineAreaEncoder message = new DefineAreaEncoder().wrapAndApplyHeader(buffer, 0, header)
            .area(Keyword.of(area)).gameType("arena").capacity((short)2).reserve((short)0).replacedId(replacedId);
        final DefineAreaEncoder.AttributesEncoder group = message.attributesCount(8);
        IntStream.range(0, 8).forEach((i) -> group.next().name(Keyword.of("p" + i)).kind(AttributeKind.INTEGER));
        return log.apply(buffer, message.limit());
    }

    @ParameterizedTest
    @CsvSource({ "FILL, 2", "SPREAD, 1" })
    void shouldChooseByThePolicy(final LayerPolicy policy, final long layer)
    {
        define("town", "arena", 3, 0, 2, policy);
        enter("town", 1, 2, 3, 4, 5);
        leave(1, 1);
        leave(2, 1);

        assertEquals(List.of(layer), enter("town", 6));
    }

    @Test
    void shouldKeepAPartyTogether()
    {
        enter("town", 1);
        request(2, new CreatePartyEncoder().wrapAndApplyHeader(buffer, 0, header)
            .sizeMax((short)0).isOpen(BooleanType.TRUE).needsReady(BooleanType.FALSE).limit());
        request(2, new InviteToPartyEncoder().wrapAndApplyHeader(buffer, 0, header).userId(3).accountId(0).name("")
            .limit());
        request(3, new AnswerPartyInvitationEncoder().wrapAndApplyHeader(buffer, 0, header).partyId(1)
            .isAccepted(BooleanType.TRUE).limit());
        session.receive(0, (event, offset) -> offset);

        assertEquals(List.of(2L, 1L, 2L, 2L), enter("town", 2, 4, 5, 3));
    }

    @Test
    void shouldCloseALayerOnlyAfterItsIdleTime()
    {
        enter("town", 1);
        leave(1, 1);
        advance(IDLE_MS - 100);
        assertEquals(List.of(1L), enter("town", 1));
        leave(1, 1);
        log.addRestoredReplica();
        advance(IDLE_MS);
        assertEquals(List.of(), ordered());

        advance(100);
        assertEquals(List.of("EndInstance 1 ABANDONED"), ordered());
    }

    @Test
    void shouldGiveNewLayersOnlyToAChangedGame()
    {
        enter("town", 1);
        define("town", "arena", 3, 0, 9, LayerPolicy.SPREAD);
        assertEquals(List.of(1L), enter("town", 2));

        define("town", "arena", 4, 0, 9, LayerPolicy.SPREAD);
        assertEquals(List.of(2L), enter("town", 3));
        assertEquals(ApplyResult.APPLIED, define("town", "", 0, 0, 0, LayerPolicy.FILL));
        assertEquals(List.of(0L), enter("town", 4));
        assertEquals(List.of("Refused 4 request 1 event 1 AREA_UNKNOWN"), told());
    }

    @ParameterizedTest
    @CsvSource({
        "chess, 2, 0, 1, GAME_TYPE_UNKNOWN", "arena, 99, 0, 1, SEATS_OUT_OF_RANGE", "arena, 2, 2, 1, MALFORMED",
        "arena, 2, 0, 0, AREA_UNKNOWN" })
    void shouldRefuseADefinitionAndChangeNothing(
        final String type, final int capacity, final int reserve, final int layers, final ApplyResult refusal)
    {
        final long digest = log.engine().digest();

        assertEquals(refusal, define("sea", type, capacity, reserve, layers, LayerPolicy.FILL));
        assertEquals(digest, log.engine().digest());
    }

    @Test
    void shouldReserveTheSeatAndHandTheStateOver()
    {
        enter("town", 1);
        enter("cave", 2);
        travel(1, "cave");
        assertEquals(List.of("HandOver 1 user 1 to 2"), ordered());
        assertEquals(List.of(0L), enter("cave", 3));
        told();

        assertEquals(List.of("OfferSeat 2 user 1 seat 1 u1 TRANSFERRED with 5 bytes"), handOver(1, false));
        log.addRestoredReplica();
        game.send((it) -> it.accepted(2, 1));
        assertEquals(List.of(
            "SeatClosed 1 request 0 event 2 in 1 TRANSFERRED",
            "SeatGranted 1 request 2 event 3 in 2 arena seat 1/2"), told());
        assertEquals(List.of("1 area=town players=0 node=2", "2 area=cave players=2 node=2"), rows("layers"));
        assertEquals(List.of(), rows("transfers"));
    }

    @Test
    void shouldLeaveThePlayerWhereItIsIfItsGameOrTheMasterRefuses()
    {
        enter("town", 1);
        travel(1, "town");
        travel(1, "cave");
        travel(1, "cave");
        ordered();
        handOver(1, true);

        assertEquals(List.of("Refused 1 request 2 event 2 ALREADY_THERE", "Refused 1 request 4 event 3 REQUEST_PENDING",
            "Refused 1 request 3 event 4 TRANSFER_DECLINED"), told());
        assertEquals(List.of("1 area=town players=1 node=2", "2 area=cave players=0 node=2"), rows("layers"));
    }

    @Test
    void shouldNameTheEndOfAFormerGameThatHasNotReportedItYet()
    {
        enter("town", 1);
        travel(1, "cave");
        exchange((it) -> it.started(2));
        handOver(1, false);
        exchange((it) -> it.declined(2, 1, RefusalCode.STORE_AWAY));
        log.raiseFeatureLevel(FeatureLevel.NEWEST);
        session.receive(0, (event, offset) -> offset);

        game.send((it) -> it.declined(1, 1, RefusalCode.INSTANCE_ENDED));

        assertEquals(List.of("SeatClosed 1 request 0 event 4 in 1 INSTANCE_ENDED"), told());
    }

    @Test
    void shouldRepeatTheReturnWhileTheStoreIsAway()
    {
        final List<String> returned = List.of("OfferSeat 1 user 1 seat 0 u1 RETURNED with 5 bytes");
        enter("town", 1);
        travel(1, "cave");
        exchange((it) -> it.started(2));
        handOver(1, false);
        assertEquals(returned, exchange((it) -> it.declined(2, 1, RefusalCode.STORE_AWAY)));
        assertEquals(List.of(), exchange((it) -> it.declined(1, 1, RefusalCode.STORE_AWAY)));
        log.addRestoredReplica();
        advance(1_000);
        assertEquals(returned, ordered());

        game.send((it) -> it.accepted(1, 1));
        assertEquals(List.of(
            "SeatClosed 1 request 0 event 2 in 1 TRANSFERRED",
            "Refused 1 request 2 event 3 STORE_AWAY",
            "SeatGranted 1 request 0 event 4 in 1 arena seat 0/3"), told());
    }

    @Test
    void shouldReturnAPlayerWhoseTargetEndsBeforeTheHandOver()
    {
        enter("town", 1);
        travel(1, "cave");
        exchange((it) -> it.started(2).ended(2));

        assertEquals(List.of("OfferSeat 1 user 1 seat 0 u1 RETURNED with 5 bytes"), handOver(1, false));
    }

    @Test
    void shouldTellAPlayerThatHasLostBothSeats()
    {
        enter("town", 1);
        travel(1, "cave");
        exchange((it) -> it.started(2));
        handOver(1, false);
        game.send((it) -> it.ended(1).ended(2, SeatReason.GAME_FAILED));

        assertEquals(List.of(
            "SeatClosed 1 request 0 event 2 in 1 TRANSFERRED",
            "Refused 1 request 2 event 3 GAME_FAILED",
            "SeatClosed 1 request 0 event 4 in 2 GAME_FAILED"), told());
    }

    @Test
    void shouldEndTheEmptyLayersOfADeletedAreaAtOnce()
    {
        enter("town", 1);
        leave(1, 1);
        define("town", "", 0, 0, 0, LayerPolicy.FILL);
        advance(100);

        assertEquals(List.of("EndInstance 1 ABANDONED"), ordered());
    }

    @Test
    void shouldTellAGameThatThereIsNoSeat()
    {
        enter("town", 1);

        assertEquals(List.of("HandOver 1 user 1 AREA_UNKNOWN"), exchange((it) -> it.add((into, at) ->
            new RequestTransferEncoder().wrapAndApplyHeader(into, at, header).instanceId(1).userId(1).eventSeq(-1)
                .toArea(Keyword.of("sea")).encodedLength())));
    }

    private ApplyResult define(
        final String area,
        final String type,
        final int capacity,
        final int reserve,
        final int layersMax,
        final LayerPolicy policy)
    {
        final DefineAreaEncoder message = new DefineAreaEncoder().wrapAndApplyHeader(buffer, 0, header)
            .area(Keyword.of(area)).gameType(type).capacity((short)capacity).reserve((short)reserve)
            .layersMax(layersMax).idleMs(IDLE_MS).policy(policy);
        message.attributesCount(1).next().name(Keyword.of("gems")).value(9).kind(AttributeKind.INTEGER);
        return log.apply(buffer, message.limit());
    }

    /** Returns the layer of each user, or 0 after a refusal. */
    private List<Long> enter(final String area, final int... userIds)
    {
        return IntStream.of(userIds).mapToObj((userId) ->
        {
            travel(userId, area);
            final long layer = ordered().stream().filter((it) -> it.startsWith("OfferSeat"))
                .mapToLong((it) -> Long.parseLong(it.split(" ")[1])).sum();
            if (layer != 0)
            {
                game.send((it) -> it.started(layer).accepted(layer, userId));
                session.receive(0, (event, offset) -> offset);
            }
            return layer;
        }).toList();
    }

    private void leave(final int userId, final long layer)
    {
        session.exchange((it) -> it.quit(userId, ++requestSeqs[userId], layer));
        ordered();
    }

    private void travel(final int userId, final String area)
    {
        request(userId, new TravelEncoder().wrapAndApplyHeader(buffer, 0, header).area(Keyword.of(area)).instanceId(0)
            .putJoinData(new byte[0], 0, 0).limit());
    }

    /** Replies for instance 1 to the first transfer. */
    private List<String> handOver(final long userId, final boolean isKept)
    {
        return exchange((it) -> it.add((into, at) -> new SeatHandedOverEncoder()
            .wrapAndApplyHeader(into, at, header).instanceId(1).userId(userId).eventSeq(-1).transferId(1)
            .isKept(isKept ? BooleanType.TRUE : BooleanType.FALSE).putState(new byte[STATE_BYTES], 0, STATE_BYTES)
            .encodedLength()));
    }

    private void request(final int userId, final int length)
    {
        session.send((it) -> it.request(userId, ++requestSeqs[userId], buffer, length));
    }

    private void advance(final long ms)
    {
        log.advance(ms);
        session.heartbeat();
        game.heartbeat();
    }

    private List<String> rows(final String table)
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder(table), 0).rows;
    }

    private List<String> exchange(final Consumer<BatchBuilder> commands)
    {
        game.send(commands);
        return ordered();
    }

    private List<String> ordered()
    {
        return game.receive().stream().filter((it) -> !it.startsWith("CommandsApplied")).toList();
    }

    private List<String> told()
    {
        return session.receive().stream().filter((it) -> it.startsWith("Seat") || it.startsWith("Refused")).toList();
    }
}
