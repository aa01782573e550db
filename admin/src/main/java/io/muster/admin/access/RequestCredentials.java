package io.muster.admin.access;

import io.muster.node.error.ErrorCode;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;

import java.util.function.Supplier;

/**
 * Finds the caller of an HTTP request by its token, or by the cookie of its session.
 * <p>
 * A change with a cookie also needs the header {@value #CONSOLE_HEADER}. Another site cannot make a browser send it,
 * since the API permits no cross-origin requests.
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
        final boolean isSession = header == null && (request.headers().contains(CONSOLE_HEADER) ||
            !session.isEmpty() && request.method() == HttpMethod.GET);
        return () -> authenticator.authenticate(
            isSession ? sessions.authorizationOf(session, System.nanoTime()) : header, address);
    }

    /** Adds the cookie of a new session to the response. A session cannot extend itself this way. */
    public void beginSession(final HttpServerRequest request)
    {
        final String header = request.getHeader(AUTHORIZATION);
        if (header == null)
        {
            throw ErrorCode.TOKEN_INVALID.exception("a session begins with the header Authorization: Bearer TOKEN");
        }
        sessions.end(sessionOf(request));
        request.response().addCookie(cookie(request, sessions.begin(header, System.nanoTime())));
    }

    public void endSession(final HttpServerRequest request)
    {
        sessions.end(sessionOf(request));
        request.response().addCookie(cookie(request, "").setMaxAge(0));
    }

    private static Cookie cookie(final HttpServerRequest request, final String value)
    {
        return Cookie.cookie(cookieName(request), value)
            .setPath("/").setHttpOnly(true).setSecure(request.isSSL()).setSameSite(CookieSameSite.STRICT);
    }

    private static String sessionOf(final HttpServerRequest request)
    {
        final Cookie cookie = request.getCookie(cookieName(request));
        return cookie == null ? "" : cookie.getValue();
    }

    /** Browsers share cookies between ports, and one machine can have several clusters. */
    private static String cookieName(final HttpServerRequest request)
    {
        return (request.isSSL() ? "__Host-muster-" : "muster-") + request.localAddress().port();
    }
}
