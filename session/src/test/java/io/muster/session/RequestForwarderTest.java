package io.muster.session;

import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameGuildDecoder;
import io.muster.codecs.NameGuildEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatClosedDecoder;
import io.muster.codecs.SeatGrantedDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserRequestDecoder;
import io.muster.codecs.frame.Flow;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.stream.IntStream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Requests of players and mailbox messages of the master, which a session node forwards without decoding them. */
class RequestForwarderTest
{
    private final SessionFixture fixture = new SessionFixture();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldForwardARequestAndItsReplyUnchanged()
    {
        final byte[] create = PlayerFrameEncoder.create(3, "connect-four", 2);
        final RawPlayer player = fixture.loggedIn(500).sendMessage(create);
        final UserRequestDecoder request = request();
        assertEquals(500, request.userId());
        assertEquals(3, request.requestSeq());
        assertArrayEquals(create, messageOf(request));

        fixture.master.seated(500, 3, 9, 70);
        final SeatGrantedDecoder granted = fixture.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID).seatGranted();
        assertEquals(3, granted.requestSeq());
        assertEquals(9, granted.eventSeq());
        assertEquals(70, granted.instanceId());
        assertEquals("connect-four", granted.gameType());
    }

    /** A request that is added to the schema is covered without a change of this test. */
    @ParameterizedTest
    @MethodSource("requestTemplates")
    void shouldForwardEveryRequestOfTheSchema(final int templateId)
    {
        final byte[] message = emptyRequest(templateId, 3);
        fixture.loggedIn(500).sendMessage(message);

        final UserRequestDecoder request = request();
        assertEquals(3, request.requestSeq());
        assertArrayEquals(message, messageOf(request));
    }

    static IntStream requestTemplates()
    {
        final Flow requests = Flow.of("player>master");
        return IntStream.range(0, 1 << Short.SIZE)
            .filter((templateId) -> FRAMES.flowOf(templateId) != null && requests.admits(FRAMES.flowOf(templateId)))
            .filter((templateId) -> templateId != NameGuildDecoder.TEMPLATE_ID);
    }

    /** The only request that the node reads. A key that the client has chosen would let two guilds share a name. */
    @Test
    void shouldComputeTheKeyOfAGuildsName()
    {
        final RawPlayer player = fixture.loggedIn(500);
        player.sendMessage(nameGuild(3, "Red Lions"));
        final long key = keyOf(request());
        player.sendMessage(nameGuild(4, "RED LIONS"));

        assertEquals(key, keyOf(request()));
        assertNotEquals(4, key);
    }

    private static byte[] nameGuild(final long requestSeq, final String name)
    {
        final byte[] bytes = new byte[256];
        return Arrays.copyOf(bytes, new NameGuildEncoder()
            .wrapAndApplyHeader(new UnsafeBuffer(bytes), 0, new MessageHeaderEncoder()).requestSeq(requestSeq)
            .nameKeyHigh(requestSeq).admission(GuildAdmission.BY_INVITATION).name(name).putFolded(bytes, 0, 0).limit());
    }

    private static long keyOf(final UserRequestDecoder request)
    {
        return new NameGuildDecoder()
            .wrapAndApplyHeader(new UnsafeBuffer(messageOf(request)), 0, new MessageHeaderDecoder()).nameKeyHigh();
    }

    @Test
    void shouldForwardMessagesThatAreNoReply()
    {
        final RawPlayer player = fixture.seated(500, 70);
        fixture.master.unseated(500, 0, 8, 70, SeatReason.INSTANCE_ENDED);

        assertEquals(8, fixture.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID).seatClosed().eventSeq());
    }

    @Test
    void shouldAcceptEightPendingRequests()
    {
        final RawPlayer player = fixture.loggedIn(500);
        for (int requestSeq = 1; requestSeq <= 9; requestSeq++)
        {
            player.sendMessage(PlayerFrameEncoder.join(requestSeq, 70));
        }
        final RefusedDecoder refused = fixture.expectRefused(player, RefusalCode.REQUESTS_TOO_MANY);
        assertEquals(9, refused.requestSeq());
        assertEquals(0, refused.eventSeq());
        for (int requestSeq = 1; requestSeq <= 8; requestSeq++)
        {
            assertEquals(requestSeq, request().requestSeq());
        }
        assertTrue(fixture.backend.commands.isEmpty());

        fixture.master.requestRefused(500, 5, 9, RefusalCode.INSTANCE_FULL); // Replies may arrive in any order.
        fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID);
        player.sendMessage(PlayerFrameEncoder.join(10, 71));
        assertEquals(10, request().requestSeq());
        player.sendMessage(PlayerFrameEncoder.join(11, 71));
        fixture.expectRefused(player, RefusalCode.REQUESTS_TOO_MANY);
    }

    /** The master does not reply to a repeated request while the first one waits for its game. */
    @Test
    void shouldFreeAllRepetitionsOfARequestWithItsReply()
    {
        final RawPlayer player = fixture.loggedIn(500);
        for (int i = 0; i < 8; i++)
        {
            player.sendMessage(PlayerFrameEncoder.create(3, "connect-four", 2));
            assertEquals(3, request().requestSeq());
        }
        fixture.master.seated(500, 3, 9, 70);
        fixture.expectMessage(player, SeatGrantedDecoder.TEMPLATE_ID);

        player.sendMessage(PlayerFrameEncoder.leave(4, 70));
        fixture.flushSeat();
        assertEquals(4, request().requestSeq());
    }

    @Test
    void shouldNotCountAnEventAsAReply()
    {
        final RawPlayer player = fixture.seated(500, 70);
        for (int requestSeq = 1; requestSeq <= 8; requestSeq++)
        {
            player.sendMessage(PlayerFrameEncoder.leave(requestSeq, 70));
        }
        fixture.flushSeat();
        fixture.await(() -> fixture.backend.commands.size() == 8);
        fixture.master.unseated(500, 0, 8, 70, SeatReason.INSTANCE_ENDED);
        fixture.expectMessage(player, SeatClosedDecoder.TEMPLATE_ID);

        player.sendMessage(PlayerFrameEncoder.join(9, 71));
        fixture.expectRefused(player, RefusalCode.REQUESTS_TOO_MANY);
    }

    @ParameterizedTest
    @EnumSource(names = { "GAME_TYPE_UNKNOWN", "ALREADY_SEATED", "REQUEST_STALE", "REQUEST_PENDING" })
    void shouldForwardTheRefusalOfTheMaster(final RefusalCode code)
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.join(3, 70));
        fixture.command();
        fixture.master.requestRefused(500, 3, 9, code);

        final RefusedDecoder refused = fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused();
        assertEquals(code, refused.code());
        assertEquals(3, refused.requestSeq());
        assertEquals(9, refused.eventSeq());
        assertTrue(refused.sentence().length() > 5);
    }

    @Test
    void shouldStoreARequestWhileTheWindowIsFull()
    {
        final RawPlayer player = fixture.loggedIn(500);
        fixture.backend.isWindowFull = true;
        player.sendMessage(PlayerFrameEncoder.join(3, 70));
        fixture.await(() -> fixture.count("frames_received_total") == 2);
        fixture.step();
        fixture.backend.isWindowFull = false;

        assertEquals(3, request().requestSeq());
    }

    @Test
    void shouldRefuseRequestsBeforeALogin()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.join(3, 70));

        assertEquals(3, fixture.expectRefused(player, RefusalCode.NOT_LOGGED_IN).requestSeq());
    }

    /** The master sends messages again after a loss of the link, but the player must receive each once. */
    @Test
    void shouldDropMessagesThatWereAlreadyForwarded()
    {
        final RawPlayer player = fixture.loggedIn(500);
        fixture.master.requestRefused(500, 3, 9, RefusalCode.INSTANCE_FULL);
        fixture.master.requestRefused(500, 3, 9, RefusalCode.INSTANCE_FULL);
        fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID);
        fixture.master.requestRefused(500, 4, 10, RefusalCode.INSTANCE_FULL);

        assertEquals(10, fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused().eventSeq());
        assertNull(player.receive());
    }

    @Test
    void shouldIgnoreEventsOfDisconnectedUsers()
    {
        fixture.master.seated(999, 3, 9, 70);
        fixture.master.unseated(999, 4, 10, 70, SeatReason.LEFT);
        fixture.master.requestRefused(999, 5, 11, RefusalCode.INSTANCE_FULL);
        fixture.master.moved(5, 999);
        fixture.master.left(5, 999);
        fixture.master.refusedUser(5, RefusalCode.NAME_TAKEN);
        fixture.step();

        fixture.loggedIn(500);
    }

    /** Returns a request of this version. Its other fields are zero, and its data are empty. */
    private static byte[] emptyRequest(final int templateId, final long requestSeq)
    {
        if (templateId == CreateRoomEncoder.TEMPLATE_ID)
        {
            return PlayerFrameEncoder.createRoom(requestSeq, "arena"); // Its group needs a block length.
        }

        final int version = MessageHeaderEncoder.SCHEMA_VERSION;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1_024]);
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(FRAMES.blockLength(templateId, version))
            .templateId(templateId).schemaId(MessageHeaderEncoder.SCHEMA_ID).version(version);
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, requestSeq, ByteOrder.LITTLE_ENDIAN);
        final int groupOffset = MessageHeaderEncoder.ENCODED_LENGTH + FRAMES.blockLength(templateId, version);
        for (int entryBytes = 0; entryBytes < Byte.MAX_VALUE; entryBytes++) // Even an empty group needs its length.
        {
            buffer.putByte(groupOffset, (byte)entryBytes);
            for (int length = 0; length < buffer.capacity(); length++)
            {
                if (FRAMES.isWhole(buffer, 0, length))
                {
                    return Arrays.copyOf(buffer.byteArray(), length);
                }
            }
        }
        throw new AssertionError("encode the groups of " + FRAMES.nameOf(templateId));
    }

    private UserRequestDecoder request()
    {
        return new UserRequestDecoder().wrapAndApplyHeader(fixture.command().buffer(), 0, new MessageHeaderDecoder());
    }

    private static byte[] messageOf(final UserRequestDecoder request)
    {
        final byte[] message = new byte[request.messageLength()];
        request.getMessage(message, 0, message.length);
        return message;
    }
}
