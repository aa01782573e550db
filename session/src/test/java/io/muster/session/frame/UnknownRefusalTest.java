package io.muster.session.frame;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.FindUserDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.QueryRefusedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.SeatRefusedEncoder;
import io.muster.codecs.UserRefusedEncoder;
import io.muster.session.PlayerFrameEncoder;
import io.muster.session.RawPlayer;
import io.muster.session.SessionFixture;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.nio.ByteOrder;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** A refusal code of a later version reaches the player as a refusal, and the session node continues. */
class UnknownRefusalTest
{
    private static final short LATER_CODE = 30_000;

    private final SessionFixture fixture = new SessionFixture();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRefuseALoginAndAcceptTheNextOne()
    {
        final RawPlayer player = fixture.connect().sendMessage(PlayerFrameEncoder.login(500, "ann"));

        refuseUser(fixture.awaitUserEnter().connectionId());

        expectRefused(player);
        fixture.logIn(player, 500);
    }

    @Test
    void shouldCloseTheConnectionOfAnAttachedUser()
    {
        final RawPlayer player = fixture.connect();

        refuseUser(fixture.logIn(player, 500));

        assertFalse(fixture.expectMessage(player, ClosingDecoder.TEMPLATE_ID).closing().sentence().isEmpty());
        fixture.await(player::isEnded);
    }

    @Test
    void shouldRefuseAQuery()
    {
        final RawPlayer player = fixture.loggedIn(500).sendMessage(PlayerFrameEncoder.describeUser(11));
        final long queryId =
            new FindUserDecoder().wrapAndApplyHeader(fixture.query().buffer(), 0, new MessageHeaderDecoder()).queryId();

        fixture.backend.enqueueResult(buffer,
            new QueryRefusedEncoder().wrapAndApplyHeader(buffer, 0, header).queryId(queryId).known("").encodedLength());
        putLaterCode(QueryRefusedEncoder.codeEncodingOffset());

        assertEquals(11, expectRefused(player).queryId());
    }

    @Test
    void shouldForwardTheRefusalOfAGameNode()
    {
        final RawPlayer player = fixture.seated(500, 70);

        fixture.backend.enqueuePacket(buffer, new SeatRefusedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(70).userId(500).eventSeq(1).encodedLength());
        putLaterCode(SeatRefusedEncoder.codeEncodingOffset());

        expectRefused(player);
    }

    private void refuseUser(final long connectionId)
    {
        fixture.backend.enqueueEvent(buffer,
            new UserRefusedEncoder().wrapAndApplyHeader(buffer, 0, header).connectionId(connectionId).text("")
                .encodedLength());
        putLaterCode(UserRefusedEncoder.codeEncodingOffset());
    }

    /** An encoder accepts only the codes that it knows. */
    private void putLaterCode(final int fieldOffset)
    {
        buffer.putShort(MessageHeaderEncoder.ENCODED_LENGTH + fieldOffset, LATER_CODE, ByteOrder.LITTLE_ENDIAN);
    }

    private RefusedDecoder expectRefused(final RawPlayer player)
    {
        final RefusedDecoder refused = fixture.expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused();
        assertNotEquals(RefusalCode.NONE, refused.code());
        assertFalse(refused.sentence().isEmpty());
        assertEquals(1, fixture.gateway.refusals().total(RefusalCode.SBE_UNKNOWN));
        return refused;
    }
}
