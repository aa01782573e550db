package io.muster.node.status;

import io.muster.node.key.PageKey;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.status.HttpPageServer.PageReply;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.URI;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** Each page names the thread that has handled it, which is the caller's own for a call. */
class OwnPagesTest
{
    private static final int BODY_BYTES_MAX = 4;

    private final PageCaller caller = new PageCaller(HttpCaller.of(60_000), PageKey.NONE);

    @Test
    void shouldCallOnlyThePagesThatStartedWhileItWasOn() throws Exception
    {
        try (HttpPageServer own = startOwn(); HttpPageServer other = start())
        {
            assertEquals(callingThread(), send(own, "/read", null).text());
            assertEquals(callingThread(), send(own, "/query", new byte[BODY_BYTES_MAX]).text());
            assertNotEquals(callingThread(), send(other, "/read", null).text());
        }
    }

    @Test
    void shouldLeaveCommandsAndBadRequestsToHttp() throws Exception
    {
        try (HttpPageServer own = startOwn())
        {
            assertEquals(HttpPageServer.FORBIDDEN, send(own, "/command", new byte[0]).status());
            assertEquals(HttpPageServer.METHOD_NOT_ALLOWED, send(own, "/query", null).status());
            assertEquals(400, send(own, "/query", new byte[BODY_BYTES_MAX + 1]).status());
            assertEquals(404, send(own, "/unknown", null).status());
            assertNotEquals(callingThread(), send(own, "/read?name=value", null).text());
        }
    }

    @Test
    void shouldNotCallAPageThatIsClosed() throws Exception
    {
        final HttpPageServer own = startOwn();
        final String url = "http://127.0.0.1:" + own.port() + "/read";
        own.close();

        assertNull(OwnPages.replyOrNull(URI.create(url), null));
    }

    private static String callingThread()
    {
        return String.valueOf(Thread.currentThread().threadId());
    }

    private static HttpPageServer startOwn() throws Exception
    {
        final AutoCloseable calling = OwnPages.call();
        try (calling)
        {
            return start();
        }
    }

    private static HttpPageServer start()
    {
        final HttpPageServer.PageHandler page = (request) -> PageReply.of(HttpPageServer.OK, callingThread());
        return new HttpPageServer("127.0.0.1", 0, null).get("/read", page).post("/query", BODY_BYTES_MAX, page)
            .command("/command", page).start(() -> {});
    }

    private HttpReply send(final HttpPageServer pages, final String path, final byte[] body) throws IOException
    {
        return caller.send("http://127.0.0.1:" + pages.port() + path, Map.of(), body);
    }
}
