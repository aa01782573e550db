package io.muster.master.engine.area;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.FeedAppendedDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.PutQueueEncoder;
import io.muster.codecs.ReportResultEncoder;
import io.muster.codecs.ResultNotedDecoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The rules of level 8 for rooms and their results. The fixture's area and queue have the game arena. */
class FairRoomsTest
{
    private final TravelFixture master = new TravelFixture(Capability.GUARDED_ROOMS.level());
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    @ParameterizedTest
    @CsvSource({ "7, offer 2", "8, 2 refused INSTANCE_UNKNOWN" })
    void shouldAdmitNobodyWithoutTheCodeOfARoom(final int level, final String expected)
    {
        final TravelFixture older = new TravelFixture(level);
        final long room = createRoom(older, 1, false, true);

        older.travel(2, "", room);

        assertEquals(expected, Stream.concat(older.toPlayers.take().stream(), older.toGame.take().stream())
            .map((it) -> it.split(" in ")[0]).findFirst().orElseThrow());
    }

    @Test
    void shouldHideTheIdOfAnUnlistedRoomAmongManyAndLimitTheGuesses()
    {
        final long before = createRoom(master, 1, false, false);
        final long unlisted = createRoom(master, 2, true, false);
        final long after = createRoom(master, 3, false, false);
        assertTrue(unlisted - before > 1_000 && after - unlisted > 1_000, before + " " + unlisted + " " + after);

        LongStream.rangeClosed(1, 5).forEach((step) -> master.travel(4, "", before + step));
        master.travel(4, "", unlisted);
        master.travel(5, "", unlisted);

        assertEquals(Collections.nCopies(6, "4 refused INSTANCE_ENDED"), master.toPlayers.take());
        assertEquals(unlisted, master.instanceOf(5));
    }

    @ParameterizedTest
    @ValueSource(booleans = { false, true })
    void shouldOfferTheRoomOfAPartyToAllItsMembersTogether(final boolean isOneAway)
    {
        master.party(1, 1, 2);
        if (isOneAway)
        {
            master.send(master.session, (batch) -> batch.detach(2, 12));
        }
        master.createRoom(1, true, "");
        master.start(1);

        assertEquals(List.of("start 1", "offer 1 in 1 JOINED '' of 2", "offer 2 in 1 JOINED '' of 2"),
            master.toGame.take());
    }

    @ParameterizedTest
    @CsvSource({ "false, FALSE, FALSE", "true, FALSE, TRUE", "true, TRUE, FALSE" })
    void shouldRunNoHookForARoomOfAQueuesGameUnlessTheGameInvitesRooms(
        final boolean hasQueue, final BooleanType invitesRooms, final BooleanType skipsHook)
    {
        master.command(master.match, (into, at) -> new PutQueueEncoder().wrapAndApplyHeader(into, at, master.header)
            .commandId(-2).queue(TravelFixture.QUEUE).versionSeen(1).timeoutMs(60_000)
            .gameType(hasQueue ? "arena" : "other").putDefinition(new byte[1], 0, 1).encodedLength());
        final long room = createRoom(master, 1, false, false);

        assertEquals(skipsHook, report(room, invitesRooms, 1).skipsHook());
    }

    @ParameterizedTest
    @CsvSource({ "1 1 2, 2 1 2", "2 2 1, 2 2 1", "1 2 3, 1 2 3", "1 1 1, 2 1 1" })
    void shouldGiveALeaverNoShareOfTheWinOfOthers(final String bySeat, final String expected)
    {
        master.place(1, 2, 3);
        master.start(1);
        master.accept(1, 1, 2, 3);
        master.leave(1);

        final List<String> ranks = new ArrayList<>();
        report(1, BooleanType.FALSE, Stream.of(bySeat.split(" ")).mapToInt(Integer::parseInt).toArray()).players()
            .forEach((it) -> ranks.add("" + it.rank()));

        assertEquals(expected, String.join(" ", ranks));
    }

    private static long createRoom(
        final TravelFixture fixture, final int userId, final boolean isUnlisted, final boolean hasCode)
    {
        final CreateRoomEncoder room = new CreateRoomEncoder().wrapAndApplyHeader(fixture.buffer, 0, fixture.header)
            .gameType("arena").seatsMax((short)4).joinsExisting(BooleanType.FALSE).isForParty(BooleanType.FALSE)
            .isUnlisted(isUnlisted ? BooleanType.TRUE : BooleanType.FALSE)
            .hasCode(hasCode ? BooleanType.TRUE : BooleanType.FALSE);
        room.attributesCount(0);
        fixture.request(userId, room.putParameters(new byte[0], 0, 0).putJoinData(new byte[0], 0, 0).limit());
        final long id = fixture.instanceOf(userId);
        fixture.start(id);
        fixture.accept(id, userId);
        fixture.forget();
        return id;
    }

    private ResultNotedDecoder report(final long instanceId, final BooleanType invitesRooms, final int... ranks)
    {
        master.command(master.world, (into, at) -> new OfferStoreEncoder().wrapAndApplyHeader(into, at, master.header)
            .storeId(10).accountsId(20).locationId(0).replacedStoreId(0).hasSinks(BooleanType.TRUE).encodedLength());
        master.game.send((it) -> it.add((into, at) ->
        {
            final ReportResultEncoder result = new ReportResultEncoder().wrapAndApplyHeader(into, at, master.header)
                .instanceId(instanceId).invitesRooms(invitesRooms);
            final ReportResultEncoder.SeatsEncoder seats = result.seatsCount(ranks.length);
            IntStream.of(ranks).forEach((rank) -> seats.next().rank((short)rank));
            result.playersCount(0);
            result.releasedCount(0);
            return result.encodedLength();
        }));
        master.log.advance(100);
        return master.world.receive(FeedAppendedDecoder.TEMPLATE_ID, (event, at) ->
        {
            final FeedAppendedDecoder entry = new FeedAppendedDecoder().wrapAndApplyHeader(event, at, header);
            final byte[] message = new byte[entry.messageLength()];
            entry.getMessage(message, 0, message.length);
            return new ResultNotedDecoder().wrapAndApplyHeader(new UnsafeBuffer(message), 0, header);
        }).getLast();
    }
}
