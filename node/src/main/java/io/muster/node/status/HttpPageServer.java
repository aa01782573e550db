package io.muster.node.status;

import io.muster.node.error.ErrorCode;
import io.muster.node.key.Encryption;
import io.muster.node.key.PageKey;
import io.muster.node.status.RequestReader.BadRequestException;
import io.muster.node.status.RequestReader.RequestHead;

import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * A small HTTP server. Each path is a page that supports either POST, or GET and HEAD. Bad requests are rejected before
 * a page sees them.
 * <p>
 * Unfinished requests cannot silence the pages: a request and its reply have {@value #LIMIT_MS} ms each, and when there
 * are {@value #CONNECTIONS_MAX} connections, the oldest unfinished one is closed. The server of the JDK cannot do that,
 * since its unfinished requests occupy the threads that others need.
 * <p>
 * A request without the token must call the server by an IP address, {@code localhost}, or the host to which it is
 * bound. So a web site cannot read the pages through a browser by changing its own DNS entry (DNS rebinding).
 * Probes are exempt: load balancers and monitors use any name, and a probe reveals only whether the process works.
 * <p>
 * With a key, the port also serves TLS. From the step {@code require}, the token is not enough for a caller on another
 * machine: it must also prove the key by TLS. So a token that once crossed the network in clear text opens nothing but
 * the page of scrapers.
 */
public final class HttpPageServer implements AutoCloseable
{
    static final String PROOF_HEADER = "muster-key";
    static final int CONNECTIONS_MAX = 64;
    static final int LIMIT_MS = 5_000;

    static final int OK = 200;
    static final int UNAUTHORIZED = 401;
    static final int FORBIDDEN = 403;
    static final int METHOD_NOT_ALLOWED = 405;
    static final int UPGRADE_REQUIRED = 426;
    private static final int BAD_REQUEST = 400;
    private static final int NOT_FOUND = 404;
    private static final int MISDIRECTED = 421;
    private static final int INTERNAL_ERROR = 500;

    private static final String TEXT = "text/plain; charset=utf-8";
    private static final Pattern PORT = Pattern.compile(":[0-9]+$");
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[[0-9a-fA-F:.]+]|localhost");

    private final Map<String, Page> pages = new LinkedHashMap<>();
    private final HttpListener listener;
    private final String host;
    private final AccessToken token;
    private PageKey key = PageKey.NONE;
    private Predicate<Socket> isOfThisMachine;
    private Predicate<String> needsKey = (path) -> false;

    /** A request for a page. @param parameters of the query string, decoded. */
    public record PageRequest(Map<String, String> parameters, byte[] body)
    {
    }

    /** The reply of a page. */
    public record PageReply(int status, String type, byte[] body)
    {
        public static PageReply of(final int status, final String type, final String text)
        {
            return new PageReply(status, type, text.getBytes(StandardCharsets.UTF_8));
        }

        /** Returns a reply in plain text. */
        public static PageReply of(final int status, final String text)
        {
            return of(status, TEXT, text);
        }
    }

    /** Handles the requests for one path. Several threads may call it at the same time. */
    public interface PageHandler
    {
        PageReply handle(PageRequest request) throws IOException;
    }

    /** The requests that a page accepts. */
    private enum Access
    {
        /** All, by any name of the server. */
        PROBE,
        /** All. */
        PUBLIC,
        /** Those with the token, or on a loopback address if there is none. */
        PROTECTED,
        /** The same, but TLS needs no proof of the key. */
        SCRAPED,
        /** Those with the token: any web site can send requests to a loopback address, and only not read the reply. */
        TOKEN
    }

    private record Page(String method, int bodyMax, Access access, PageHandler handler)
    {
        List<String> methods()
        {
            return "GET".equals(method) ? List.of(method, "HEAD") : List.of(method);
        }
    }

    /**
     * Binds the port. Requests are accepted after {@link #start}.
     *
     * @param port  0 for any free port.
     * @param token that all pages but the public ones require. If it is null, they are available on a loopback address
     *              without a token, and on other addresses not at all.
     * @throws io.muster.node.error.CodedException PORT_IN_USE, HOST_UNKNOWN or PORT_FORBIDDEN.
     */
    public HttpPageServer(final String host, final int port, final AccessToken token)
    {
        this(host, port, token, LIMIT_MS);
    }

    HttpPageServer(final String host, final int port, final AccessToken token, final long limitMs)
    {
        this.host = host;
        this.token = token;
        listener = new HttpListener(host, port, CONNECTIONS_MAX, limitMs);
    }

    /** Serves TLS with the cluster's key, and follows its steps. Call this before {@link #start}. */
    public HttpPageServer encryptedBy(final PageKey pageKey)
    {
        return encryptedBy(pageKey, (socket) ->
            socket.getInetAddress().isLoopbackAddress() || socket.getInetAddress().equals(socket.getLocalAddress()));
    }

    HttpPageServer encryptedBy(final PageKey pageKey, final Predicate<Socket> isLocal)
    {
        key = pageKey;
        isOfThisMachine = isLocal;
        return this;
    }

    /** Chooses the paths for which a caller must prove the cluster's key too, since scrapers have the token. */
    HttpPageServer requireKeyFor(final Predicate<String> path)
    {
        needsKey = path;
        return this;
    }

    /** Adds a page for GET requests that needs no token, and accepts any name of the server. */
    HttpPageServer probe(final String path, final PageHandler handler)
    {
        pages.put(path, new Page("GET", 0, Access.PROBE, handler));
        return this;
    }

    /** Adds a page for GET requests that needs no token. */
    public HttpPageServer getPublic(final String path, final PageHandler handler)
    {
        pages.put(path, new Page("GET", 0, Access.PUBLIC, handler));
        return this;
    }

    /** Adds a page for GET requests. */
    public HttpPageServer get(final String path, final PageHandler handler)
    {
        pages.put(path, new Page("GET", 0, Access.PROTECTED, handler));
        return this;
    }

    /** Adds a page for GET requests, which a scraper may read without the cluster's key. */
    HttpPageServer scraped(final String path, final PageHandler handler)
    {
        pages.put(path, new Page("GET", 0, Access.SCRAPED, handler));
        return this;
    }

    /** Adds a page for POST requests. @param bodyMax bytes; a longer body is rejected without reading it. */
    public HttpPageServer post(final String path, final int bodyMax, final PageHandler handler)
    {
        pages.put(path, new Page("POST", bodyMax, Access.PROTECTED, handler));
        return this;
    }

    /** Adds a page for POST requests without a body that change something. They always need a token. */
    public HttpPageServer command(final String path, final PageHandler handler)
    {
        return command(path, 0, handler);
    }

    /** Adds a command with a body of up to so many bytes. */
    public HttpPageServer command(final String path, final int bodyMax, final PageHandler handler)
    {
        pages.put(path, new Page("POST", bodyMax, Access.TOKEN, handler));
        return this;
    }

    /** @param onRefusal called for each request that is rejected or not finished in time; by several threads. */
    public HttpPageServer start(final Runnable onRefusal)
    {
        listener.start(key, (reader, connection) ->
        {
            final PageReply reply = replyTo(reader, connection);
            if (reply.status() >= BAD_REQUEST && reply.status() < INTERNAL_ERROR)
            {
                onRefusal.run();
            }
            return reply;
        }, onRefusal);
        OwnPages.add(listener.address(), this);
        return this;
    }

    public int port()
    {
        return listener.address().getPort();
    }

    private PageReply replyTo(final RequestReader reader, final HttpConnection connection) throws IOException
    {
        try
        {
            final RequestHead head = reader.readHead();
            final Page page = pages.get(head.path());
            if (page != null)
            {
                connection.allow(page.methods());
            }
            final PageReply refusal = refusalOf(head, page, connection);
            if (refusal != null)
            {
                return refusal;
            }
            final byte[] body = reader.readBody(head, page.bodyMax());
            connection.beginHandling();
            return page.handler().handle(new PageRequest(head.parameters(), body));
        }
        catch (final BadRequestException ex)
        {
            return PageReply.of(BAD_REQUEST, ex.getMessage() + "\n");
        }
        catch (final RuntimeException ex)
        {
            return replyToBug(ex);
        }
    }

    /** Returns a page to a caller in this process, or null for a command and for a request that HTTP would refuse. */
    PageReply readOrNull(final String path, final byte[] bodyOrNull) throws IOException
    {
        final Page page = pages.get(path);
        final byte[] body = bodyOrNull == null ? new byte[0] : bodyOrNull;
        if (page == null || page.access() == Access.TOKEN || body.length > page.bodyMax() ||
            !page.method().equals(bodyOrNull == null ? "GET" : "POST"))
        {
            return null;
        }
        try
        {
            return page.handler().handle(new PageRequest(Map.of(), body));
        }
        catch (final RuntimeException ex)
        {
            return replyToBug(ex);
        }
    }

    private static PageReply replyToBug(final RuntimeException bug)
    {
        System.err.println("muster: a request to an HTTP page failed because of a bug: " + bug);
        return PageReply.of(INTERNAL_ERROR, "an unexpected error; the log of the process names it\n");
    }

    /** Returns null if the request may be handled. The path and the method are secrets to no one. */
    private PageReply refusalOf(final RequestHead head, final Page page, final HttpConnection connection)
    {
        final boolean hasToken = token != null && token.isIn(head.headers().get("authorization"));
        final boolean isProbe = page != null && page.access() == Access.PROBE;
        if (!isProbe && !hasToken && !isHostKnown(head.headers().get("host")))
        {
            return PageReply.of(MISDIRECTED, "without a token, call this page by an IP address\n");
        }
        if (page == null)
        {
            return PageReply.of(NOT_FOUND, "available pages: " + String.join(", ", pages.keySet()) + "\n");
        }
        if (!page.methods().contains(head.method()))
        {
            return PageReply.of(METHOD_NOT_ALLOWED, "only " + page.method() + "\n");
        }
        if (page.access() == Access.PUBLIC || isProbe)
        {
            return null;
        }
        final boolean isSecured = page.access() == Access.SCRAPED ?
            connection.isEncrypted() : connection.hasClusterKey();
        final boolean needsTls = key.step() == Encryption.REQUIRE || key != PageKey.NONE && needsKey.test(head.path());
        if (!isSecured && needsTls && !isOfThisMachine.test(connection.socket()))
        {
            return PageReply.of(UPGRADE_REQUIRED, ErrorCode.PAGE_KEY_DIFFERS.code() + " this page needs TLS" +
                (page.access() == Access.SCRAPED ? "\n" : " with the cluster's key\n"));
        }
        if (hasToken)
        {
            return !needsKey.test(head.path()) || key.accepts(head.headers().get(PROOF_HEADER)) ? null :
                PageReply.of(FORBIDDEN, ErrorCode.PAGE_KEY_DIFFERS.code() + " this page needs the cluster's key\n");
        }
        if (token != null)
        {
            return PageReply.of(UNAUTHORIZED, "this page needs the header Authorization: Bearer TOKEN\n");
        }
        if (page.access() == Access.TOKEN)
        {
            return PageReply.of(FORBIDDEN, "no token is configured, so this page is not available\n");
        }
        return listener.address().getAddress().isLoopbackAddress() ? null :
            PageReply.of(FORBIDDEN, "no token is configured, so this page is available on loopback only\n");
    }

    /** Browsers always send the header; simple health checks may not. */
    private boolean isHostKnown(final String header)
    {
        final String name = header == null ? host : PORT.matcher(header).replaceFirst("");
        return name.equalsIgnoreCase(host) || ADDRESS.matcher(name).matches();
    }

    @Override
    public void close()
    {
        OwnPages.remove(this);
        listener.close();
    }
}
