package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.client.request.InstanceOptions;
import io.muster.client.room.RoomAccess;
import io.muster.client.room.RoomQuery;
import io.muster.client.room.RoomWatch;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListedRoomEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedEncoder;
import io.muster.codecs.RoomsChangedEncoder;
import io.muster.codecs.RoomsFoundEncoder;
import io.muster.codecs.SeatGrantedEncoder;
import io.muster.codecs.UnwatchRoomsDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import io.muster.codecs.seat.RoomLimits;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The requests for rooms, and lists that are read or watched. */
class PlayerRoomsTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeServers servers = fixture.servers;
    private final Player player = fixture.player;
    private final List<String> calls = fixture.listener.calls;
    private final RecordingRooms lists = new RecordingRooms();
    private final RoomQuery arenas = RoomQuery.of("arena");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRepeatJoinOrCreateAfterALostRaceUnderItsFirstNumber()
    {
        fixture.login();
        servers.roomRefusals.addAll(List.of(RefusalCode.INSTANCE_LOCKED, RefusalCode.INSTANCE_ENDED));
        assertEquals(1, player.rooms().joinOrCreate("arena"));
        fixture.await(() -> calls.contains("attached"));

        assertEquals(List.of("welcome", "granted 1", "attached"), calls);
        assertEquals(List.of(1L, 2L, 3L), servers.user().applied);
        assertEquals("arena", player.gameType());
    }

    @Test
    void shouldGiveUpJoinOrCreateAfterFourRaces()
    {
        fixture.login();
        servers.roomRefusals.addAll(Collections.nCopies(5, RefusalCode.INSTANCE_ENDED));
        player.rooms().joinOrCreate("arena");
        fixture.await(() -> calls.contains("refused INSTANCE_ENDED"));

        assertEquals(1, servers.roomRefusals.size());
    }

    @Test
    void shouldCreateAPrivateRoom()
    {
        fixture.login();
        player.rooms().create("arena", InstanceOptions.DEFAULT.seats(3), RoomAccess.PRIVATE);

        final CreateRoomDecoder request = awaitCreateRoom();
        assertEquals(List.of(BooleanType.FALSE, BooleanType.TRUE, BooleanType.TRUE),
            List.of(request.joinsExisting(), request.isUnlisted(), request.hasCode()));
        assertEquals(3, request.seatsMax());
    }

    @Test
    void shouldForgiveCaseAndBlanksInACodeAndSendNoInputsAsASpectator()
    {
        fixture.login();
        player.rooms().spectateByCode(" KQZ-x 47", new byte[0]);
        final long code = awaitJoinRoom().code();
        fixture.send((buffer, header) -> new SeatGrantedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .requestSeq(1).eventSeq(1).instanceId(9).seat(RoomLimits.SPECTATOR_SEAT).code(code).limit());
        fixture.await(player::isSpectator);

        assertEquals("kqzx47", player.roomCode());
        assertEquals(0, player.input(new UnsafeBuffer(new byte[1]), 0, 1));
        assertEquals(2, player.rooms().joinByCode("no code at all?"));
    }

    @Test
    void shouldRefuseRoomsItselfOnAnOlderSessionNode()
    {
        servers.version = 4;
        fixture.login();
        player.rooms().joinOrCreate("arena");
        player.rooms().find(arenas, lists);
        fixture.await(() -> calls.size() == 2 && !lists.refusals.isEmpty());

        assertEquals(List.of("welcome", "refused TEMPLATE_UNKNOWN"), calls);
        assertEquals(List.of(RefusalCode.TEMPLATE_UNKNOWN), lists.refusals);
    }

    @Test
    void shouldJoinThePagesOfAList()
    {
        fixture.login();
        assertTrue(player.rooms().find(arenas.limit(2), lists));
        assertFalse(player.rooms().find(arenas, lists));
        sendPage(awaitFindRooms().queryId(), 7);
        final FindRoomsDecoder next = awaitFindRooms();
        sendPage(next.queryId(), 8);
        fixture.await(() -> !lists.lists.isEmpty());

        assertEquals(List.of(7L, 1L), List.of(next.afterInstanceId(), (long)next.roomsMax()));
        assertEquals(List.of(List.of(7L, 8L)), lists.lists);
    }

    @Test
    void shouldReportWholeUpdatesOfAWatchAndSubscribeOnEachConnection()
    {
        final RoomWatch watch = player.rooms().watch(arenas, lists);
        fixture.login();
        final long id = awaitWatchRooms().queryId();
        sendChange(id, BooleanType.TRUE, BooleanType.TRUE, 0, 8);
        sendChange(id, BooleanType.FALSE, BooleanType.FALSE, 0, 7);
        sendChange(id, BooleanType.FALSE, BooleanType.FALSE, 7, 9);
        fixture.await(() -> lists.lists.size() == 2);
        fixture.first.cutAll();
        sendChange(awaitWatchRooms().queryId(), BooleanType.TRUE, BooleanType.FALSE, 0, 9);
        fixture.await(() -> lists.lists.size() == 3);

        assertEquals(List.of(List.of(7L, 8L), List.of(8L, 9L), List.of(9L)), lists.lists);
        assertEquals("Friday", watch.rooms().get(0).labelText());
        assertEquals(Map.of("map", "dunes"), watch.rooms().get(0).words());
        watch.close();
        assertEquals(id, awaitUnwatchRooms().queryId());
    }

    @Test
    void shouldRepeatAWatchDuringAnOutageAndEndItAfterAnotherRefusal()
    {
        fixture.login();
        player.rooms().watch(arenas, lists);
        for (final RefusalCode code : List.of(RefusalCode.MASTER_UNAVAILABLE, RefusalCode.FIELD_UNKNOWN))
        {
            final long id = awaitWatchRooms().queryId();
            fixture.send((buffer, header) -> new RefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .queryId(id).code(code).sentence("no").limit());
            fixture.idle(3);
        }

        assertEquals(List.of(RefusalCode.FIELD_UNKNOWN), lists.refusals);
        assertEquals(2, fixture.first.received(WatchRoomsDecoder.TEMPLATE_ID));
    }

    private void sendPage(final long queryId, final long instanceId)
    {
        final DirectBuffer room = room(instanceId);
        fixture.send((buffer, header) ->
        {
            final RoomsFoundEncoder page = new RoomsFoundEncoder().wrapAndApplyHeader(buffer, 0, header);
            page.queryId(queryId).hasMore(BooleanType.TRUE).roomsCount(1).next().putRoom(room, 0, room.capacity());
            return page.limit();
        });
    }

    private void sendChange(
        final long id, final BooleanType isReset, final BooleanType hasMore, final long removed, final long added)
    {
        final DirectBuffer room = room(added);
        fixture.send((buffer, header) ->
        {
            final RoomsChangedEncoder change = new RoomsChangedEncoder().wrapAndApplyHeader(buffer, 0, header);
            change.queryId(id).isReset(isReset).hasMore(hasMore).removedCount(1).next().instanceId(removed);
            change.roomsCount(1).next().putRoom(room, 0, room.capacity());
            return change.limit();
        });
    }

    private static DirectBuffer room(final long instanceId)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final ListedRoomEncoder room = new ListedRoomEncoder();
        room.wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).instanceId(instanceId).attributesCount(1).next()
            .name(Keyword.of("map")).value(Keyword.of("dunes")).kind(AttributeKind.KEYWORD);
        room.tagsCount(0);
        room.putLabel("Friday".getBytes(StandardCharsets.UTF_8), 0, 6).region("");
        return new UnsafeBuffer(buffer, 0, room.limit());
    }

    private CreateRoomDecoder awaitCreateRoom()
    {
        return fixture.received(CreateRoomDecoder.TEMPLATE_ID, new CreateRoomDecoder()::wrapAndApplyHeader);
    }

    private JoinRoomDecoder awaitJoinRoom()
    {
        return fixture.received(JoinRoomDecoder.TEMPLATE_ID, new JoinRoomDecoder()::wrapAndApplyHeader);
    }

    private FindRoomsDecoder awaitFindRooms()
    {
        return fixture.received(FindRoomsDecoder.TEMPLATE_ID, new FindRoomsDecoder()::wrapAndApplyHeader);
    }

    private WatchRoomsDecoder awaitWatchRooms()
    {
        return fixture.received(WatchRoomsDecoder.TEMPLATE_ID, new WatchRoomsDecoder()::wrapAndApplyHeader);
    }

    private UnwatchRoomsDecoder awaitUnwatchRooms()
    {
        return fixture.received(UnwatchRoomsDecoder.TEMPLATE_ID, new UnwatchRoomsDecoder()::wrapAndApplyHeader);
    }
}
