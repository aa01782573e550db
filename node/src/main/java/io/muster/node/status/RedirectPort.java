package io.muster.node.status;

import io.muster.node.key.PageKey;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.RequestReader.BadRequestException;
import io.muster.node.status.RequestReader.RequestHead;

import java.io.IOException;
import java.util.Map;

/**
 * A port for plain HTTP that serves a few texts, and redirects all other requests to one origin. It has the limits of
 * an {@link HttpPageServer}, so unfinished requests cannot silence it.
 */
public final class RedirectPort implements AutoCloseable
{
    private static final int PERMANENT_REDIRECT = 308;
    private static final int BAD_REQUEST = 400;

    private final HttpListener listener;
    private final String origin;
    private final Map<String, String> texts;

    /**
     * Binds the port, and accepts requests.
     *
     * @param origin such as {@code https://example.com}.
     * @param texts  by their paths. The threads of the port read this map.
     * @throws io.muster.node.error.CodedException PORT_IN_USE, HOST_UNKNOWN or PORT_FORBIDDEN.
     */
    public RedirectPort(final String host, final int port, final String origin, final Map<String, String> texts)
    {
        this.origin = origin;
        this.texts = texts;
        listener = new HttpListener(host, port, HttpPageServer.CONNECTIONS_MAX, HttpPageServer.LIMIT_MS);
        listener.start(PageKey.NONE, this::replyTo, () -> {});
    }

    private PageReply replyTo(final RequestReader reader, final HttpConnection connection) throws IOException
    {
        try
        {
            final RequestHead head = reader.readHead();
            final String text = texts.get(head.path());
            if (text != null)
            {
                return PageReply.of(HttpPageServer.OK, text);
            }
            // Without the slash, a target could continue the name of the host.
            connection.redirectTo(origin + (head.target().startsWith("/") ? head.target() : "/"));
            return PageReply.of(PERMANENT_REDIRECT, "This site is at " + origin + "\n");
        }
        catch (final BadRequestException ex)
        {
            return PageReply.of(BAD_REQUEST, ex.getMessage() + "\n");
        }
    }

    @Override
    public void close()
    {
        listener.close();
    }
}
