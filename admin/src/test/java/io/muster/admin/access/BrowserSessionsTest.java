package io.muster.admin.access;

import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class BrowserSessionsTest
{
    private final BrowserSessions sessions = new BrowserSessions();
    private final String id = sessions.begin("Bearer a", 0);

    @Test
    void shouldEndAnIdleSession()
    {
        assertThrows(CodedException.class, () -> sessions.authorizationOf(id, BrowserSessions.IDLE_NS + 1));
    }

    @Test
    void shouldEndABusySessionAfterItsLifetime()
    {
        for (long nowNs = 0; nowNs <= BrowserSessions.LIFETIME_NS; nowNs += BrowserSessions.IDLE_NS)
        {
            assertEquals("Bearer a", sessions.authorizationOf(id, nowNs));
        }
        assertThrows(CodedException.class, () -> sessions.authorizationOf(id, BrowserSessions.LIFETIME_NS + 1));
    }

    @Test
    void shouldReplaceOnlySessionsOfTheSameToken()
    {
        final String oldest = sessions.begin("Bearer b", 0);
        IntStream.range(0, BrowserSessions.SESSIONS_PER_TOKEN_MAX).forEach((i) -> sessions.begin("Bearer b", 0));

        assertThrows(CodedException.class, () -> sessions.authorizationOf(oldest, 0));
        assertEquals("Bearer a", sessions.authorizationOf(id, 0));
    }
}
