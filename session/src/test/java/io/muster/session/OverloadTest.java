package io.muster.session;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserRequestDecoder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A node whose 200 seated players make its event loop late. */
class OverloadTest
{
    private final SessionFixture fixture = new SessionFixture("session.heartbeat", "60s");
    private RawPlayer newcomer;

    @BeforeEach
    void fillTheNode()
    {
        LongStream.rangeClosed(1, 200).forEach((userId) -> fixture.seated(userId, 70));
        newcomer = fixture.loggedIn(500);
        fixture.backend.commands.clear();
        overload();
        newcomer.sendMessage(PlayerFrameEncoder.join(3, 70));
        fixture.await(() -> fixture.count("seat_waits_total") > 0);
    }

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldRefuseANewcomerThatHasWaitedForThreeSeconds()
    {
        fixture.awaitInTime(() ->
        {
            overload();
            return fixture.gateway.refusals().total(RefusalCode.OVERLOADED) > 0;
        });

        assertEquals(3, fixture.expectRefused(newcomer, RefusalCode.OVERLOADED).requestSeq());
        assertTrue(fixture.backend.commands.stream().noneMatch(OverloadTest::isRequest));
    }

    @Test
    void shouldForwardTheRequestWhenTheLoopHasCaughtUp()
    {
        fixture.awaitInTime(() -> fixture.backend.commands.stream().anyMatch(OverloadTest::isRequest));

        assertEquals(0, fixture.gateway.refusals().total(RefusalCode.OVERLOADED));
    }

    private static boolean isRequest(final FakeBackend.SentMessage command)
    {
        return command.templateId() == UserRequestDecoder.TEMPLATE_ID;
    }

    private void overload()
    {
        fixture.gateway.rings().overload().record(fixture.nowNs());
    }
}
