package io.muster.session.list;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.ListedRoomDecoder;
import io.muster.codecs.ListedRoomEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RoomsChangedDecoder;
import io.muster.codecs.RoomsFoundDecoder;
import io.muster.codecs.RoomsFoundEncoder;
import io.muster.session.FakeBackend;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A room is written as its id and its label, such as {@code 7=duel}. */
class RoomWatchesTest
{
    private final SessionFixture fixture = new SessionFixture("session.roomListsMax", "4", "session.heartbeat", "60s");
    private final RawPlayer ann = fixture.loggedIn(500);

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldSendTheWholeListAndThenOnlyDifferences()
    {
        watch(ann, 11, 100, 1);
        answer(poll(), false, "1=a", "2=b", "3=c");
        assertEquals("11 reset 1=a 2=b 3=c", update(ann));

        answer(poll(), false, "1=a", "2=b", "3=c");
        answer(poll(), false, "1=a", "3=x", "4=d");

        assertEquals("11 -2 3=x 4=d", update(ann));
        assertTrue(fixture.backend.commands.isEmpty(), "nothing goes to the log");
    }

    @Test
    void shouldPollOnceAnIntervalForAllWatchesOfAFilter()
    {
        watch(ann, 11, 100, 1);
        answer(poll(), false, "1=a");
        assertEquals("11 reset 1=a", update(ann));

        final RawPlayer bob = fixture.loggedIn(501);
        watch(bob, 12, 100, 1);
        assertEquals("12 reset 1=a", update(bob));
        assertTrue(fixture.backend.queries.isEmpty());

        answer(poll(), false);
        assertEquals("11 -1", update(ann));
        assertEquals("12 -1", update(bob));
        assertTrue(fixture.backend.queries.isEmpty());
    }

    @Test
    void shouldReadAllPagesAndSplitALongUpdate()
    {
        final String[] rooms = IntStream.rangeClosed(1, 20).mapToObj((id) -> id + "=" + "x".repeat(256))
            .toArray(String[]::new);
        watch(ann, 11, 20, 1);
        answer(poll(), true, Arrays.copyOf(rooms, 6));

        final FindRoomsDecoder next = decode(fixture.query());
        assertEquals(List.of(6L, 14L, 4_096L), List.of(next.afterInstanceId(), (long)next.roomsMax(), next.position()));
        answer(next, true, Arrays.copyOfRange(rooms, 6, 20));

        assertEquals("11 reset " + String.join(" ", Arrays.copyOf(rooms, 13)) + " more", update(ann));
        assertEquals("11 " + String.join(" ", Arrays.copyOfRange(rooms, 13, 20)), update(ann));
    }

    @Test
    void shouldRefuseAWatchWhoseFirstReadingFails()
    {
        watch(ann, 11, 100, 1);
        fixture.master.queryRefused(poll().queryId(), RefusalCode.FIELD_UNKNOWN);
        fixture.advance(10);

        assertEquals(11, fixture.expectRefused(ann, RefusalCode.FIELD_UNKNOWN).queryId());
        assertEquals(0, fixture.count("room_watches"));
    }

    @Test
    void shouldKeepAWatchWhileNoReplicaAnswers()
    {
        watch(ann, 11, 100, 1);
        answer(poll(), false, "1=a");
        update(ann);

        final long queryId = poll().queryId();
        fixture.backend.enqueue((listener) -> listener.onQueryTimeout(queryId));
        fixture.step();
        answer(poll(), false, "1=a", "2=b");

        assertEquals("11 2=b", update(ann));
    }

    @Test
    void shouldLimitTheWatchesOfAConnectionAndTheListsOfANetwork()
    {
        watch(ann, 1, 100, 1);
        watch(ann, 2, 100, 2);
        ann.sendMessage(PlayerFrameEncoder.watchRooms(3, 100, 3));
        assertEquals(3, fixture.expectRefused(ann, RefusalCode.WATCHES_TOO_MANY).queryId());

        watch(ann, 4, 100, 1);
        watch(ann, 5, 100, 1);
        ann.sendMessage(PlayerFrameEncoder.watchRooms(6, 100, 1)).sendMessage(PlayerFrameEncoder.watchRooms(7, 101, 1));
        assertEquals(Set.of(RefusalCode.WATCHES_TOO_MANY, RefusalCode.LIMIT_OUT_OF_RANGE),
            Set.of(fixture.await(ann::receive).refused().code(), fixture.await(ann::receive).refused().code()));
    }

    @Test
    void shouldStopPollingAfterTheLastWatch()
    {
        final RawPlayer bob = fixture.loggedIn(501);
        watch(ann, 11, 100, 1);
        watch(bob, 11, 100, 2);

        ann.sendMessage(PlayerFrameEncoder.unwatchRooms(11));
        bob.close();
        fixture.await(() -> fixture.count("room_watches") == 0);
        fixture.advance(500);
        fixture.step();

        assertNull(fixture.backend.queries.peek());
    }

    @Test
    void shouldForwardThePlayersOwnQuery()
    {
        ann.sendMessage(PlayerFrameEncoder.findRooms(11, "arena"));

        answer(decode(fixture.query()), false, "1=a");

        final byte[] result = fixture.expectMessage(ann, RoomsFoundDecoder.TEMPLATE_ID).bytes();
        assertEquals(11, new RoomsFoundDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(result), 0, new MessageHeaderDecoder()).queryId());
    }

    private void watch(final RawPlayer player, final long queryId, final int roomsMax, final long level)
    {
        final long watches = fixture.count("room_watches");
        player.sendMessage(PlayerFrameEncoder.watchRooms(queryId, roomsMax, level));
        fixture.await(() -> fixture.count("room_watches") > watches);
    }

    private FindRoomsDecoder poll()
    {
        fixture.advance(500);
        return decode(fixture.query());
    }

    private static FindRoomsDecoder decode(final FakeBackend.SentMessage query)
    {
        return new FindRoomsDecoder().wrapAndApplyHeader(query.buffer(), 0, new MessageHeaderDecoder());
    }

    private void answer(final FindRoomsDecoder query, final boolean hasMore, final String... rooms)
    {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final RoomsFoundEncoder found = new RoomsFoundEncoder()
            .wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .queryId(query.queryId()).position(4_096).hasMore(hasMore ? BooleanType.TRUE : BooleanType.FALSE);
        final RoomsFoundEncoder.RoomsEncoder group = found.roomsCount(rooms.length);
        for (final String text : rooms)
        {
            final byte[] label = text.split("=")[1].getBytes(StandardCharsets.US_ASCII);
            final ListedRoomEncoder room = new ListedRoomEncoder()
                .wrapAndApplyHeader(new ExpandableArrayBuffer(), 0, new MessageHeaderEncoder())
                .instanceId(Long.parseLong(text.split("=")[0]));
            room.attributesCount(0);
            room.tagsCount(0);
            group.next().putRoom(room.buffer(), 0, room.putLabel(label, 0, label.length).region("").limit());
        }
        fixture.backend.enqueueResult(buffer, found.encodedLength());
        fixture.step();
    }

    private String update(final RawPlayer player)
    {
        fixture.advance(10);
        final RoomsChangedDecoder changed = new RoomsChangedDecoder().wrapAndApplyHeader(new UnsafeBuffer(
            fixture.expectMessage(player, RoomsChangedDecoder.TEMPLATE_ID).bytes()), 0, new MessageHeaderDecoder());
        final StringBuilder text = new StringBuilder().append(changed.queryId())
            .append(changed.isReset() == BooleanType.TRUE ? " reset" : "");
        changed.removed().forEach((removed) -> text.append(" -").append(removed.instanceId()));
        final UnsafeBuffer view = new UnsafeBuffer(0, 0);
        for (final RoomsChangedDecoder.RoomsDecoder element : changed.rooms())
        {
            element.wrapRoom(view);
            final ListedRoomDecoder room =
                new ListedRoomDecoder().wrapAndApplyHeader(view, 0, new MessageHeaderDecoder());
            room.attributes();
            room.tags();
            final byte[] label = new byte[room.labelLength()];
            room.getLabel(label, 0, label.length);
            text.append(' ').append(room.instanceId()).append('=').append(new String(label, StandardCharsets.US_ASCII));
        }

        return text.append(changed.hasMore() == BooleanType.TRUE ? " more" : "").toString();
    }
}
