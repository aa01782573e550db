package io.muster.admin.access;

import io.muster.node.error.ErrorCode;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpServerRequest;

import java.util.function.Supplier;

/**
 * Finds the caller of an HTTP request by its token, or by the id of its session.
 * <p>
 * A session id has two halves, and a request needs both. The first is a cookie, which scripts cannot read, but which a
 * browser sends to every port of the host. The second is the header {@value #CONSOLE_HEADER}, which only pages of the
 * same host and port know. So another server can neither use the cookie nor forge a request.
 */
public final class RequestCredentials
{
    private static final String CONSOLE_HEADER = "X-Muster-Console";
    private static final String AUTHORIZATION = "Authorization";

    private final BrowserSessions sessions = new BrowserSessions();
    private final Authenticator authenticator;

    public RequestCredentials(final Authenticator authenticator)
    {
        this.authenticator = authenticator;
    }

    /** Returns a check that blocks, and that a stream can repeat. It throws as {@link Authenticator} does. */
    public Supplier<Caller> of(final HttpServerRequest request)
    {
        final String address = request.remoteAddress().hostAddress();
        final String header = request.getHeader(AUTHORIZATION);
        final String session = sessionOf(request);
        final boolean isSession = header == null && request.headers().contains(CONSOLE_HEADER);
        return () -> authenticator.authenticate(
            isSession ? sessions.authorizationOf(session, System.nanoTime()) : header, address);
    }

    /** Returns {@code console} or {@code api}, for the audit. The client chooses it, so it permits nothing. */
    public static String via(final HttpServerRequest request)
    {
        return request.headers().contains(CONSOLE_HEADER) ? "console" : "api";
    }

    /** True if the request has a token, valid or not, and so is an attempt to log in. */
    public static boolean hasToken(final HttpServerRequest request)
    {
        return request.headers().contains(AUTHORIZATION);
    }

    /** Adds both halves of a new session to the response. A session cannot extend itself this way. */
    public void beginSession(final HttpServerRequest request)
    {
        final String header = request.getHeader(AUTHORIZATION);
        if (header == null)
        {
            throw ErrorCode.TOKEN_INVALID.exception("a session begins with the header Authorization: Bearer TOKEN");
        }
        sessions.end(sessionOf(request));
        final String id = sessions.begin(header, System.nanoTime());
        request.response().addCookie(cookie(request, id.substring(0, id.length() / 2)))
            .putHeader(CONSOLE_HEADER, id.substring(id.length() / 2));
    }

    public void endSession(final HttpServerRequest request)
    {
        sessions.end(sessionOf(request));
        request.response().addCookie(cookie(request, "").setMaxAge(0));
    }

    private static Cookie cookie(final HttpServerRequest request, final String value)
    {
        return Cookie.cookie(cookieName(request), value)
            .setPath("/").setHttpOnly(true).setSecure(usesHttps(request)).setSameSite(CookieSameSite.STRICT);
    }

    /** Behind a proxy that decrypts, only the origin of the page or a header of the proxy shows it. */
    private static boolean usesHttps(final HttpServerRequest request)
    {
        return request.isSSL() || String.valueOf(request.getHeader("Origin")).startsWith("https:") ||
            "https".equals(request.getHeader("X-Forwarded-Proto"));
    }

    private static String sessionOf(final HttpServerRequest request)
    {
        final Cookie cookie = request.getCookie(cookieName(request));
        return cookie == null ? "" : cookie.getValue() + request.getHeader(CONSOLE_HEADER);
    }

    /** Browsers share cookies between ports, and one machine can have several clusters. */
    private static String cookieName(final HttpServerRequest request)
    {
        return (request.isSSL() ? "__Host-muster-" : "muster-") + request.localAddress().port();
    }
}
