package io.muster.admin.access;

import io.muster.node.error.ErrorCode;
import io.muster.node.status.AccessToken;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The sessions of browsers. A session stands for the token with which it began, and ends when that is revoked. Any
 * thread may use it.
 */
public final class BrowserSessions
{
    /** A further session of a token replaces its oldest one. */
    static final int SESSIONS_PER_TOKEN_MAX = 32;
    static final long IDLE_NS = TimeUnit.MINUTES.toNanos(15);
    static final long LIFETIME_NS = TimeUnit.HOURS.toNanos(12);

    private final Map<String, BrowserSession> sessions = new LinkedHashMap<>();

    private record BrowserSession(String authorization, long beganNs, long usedNs)
    {
        boolean isExpired(final long nowNs)
        {
            return nowNs - usedNs > IDLE_NS || nowNs - beganNs > LIFETIME_NS;
        }
    }

    /** Begins a session for a valid header Authorization, and returns its secret id. */
    public synchronized String begin(final String authorization, final long nowNs)
    {
        sessions.values().removeIf((session) -> session.isExpired(nowNs));
        final List<String> ofToken = sessions.keySet().stream()
            .filter((id) -> sessions.get(id).authorization.equals(authorization)).toList();
        if (ofToken.size() >= SESSIONS_PER_TOKEN_MAX)
        {
            sessions.remove(ofToken.get(0));
        }
        final String id = AccessToken.random().value();
        sessions.put(id, new BrowserSession(authorization, nowNs, nowNs));
        return id;
    }

    /** Returns the header with which a session began. @throws CodedException TOKEN_INVALID. */
    public synchronized String authorizationOf(final String id, final long nowNs)
    {
        final BrowserSession session = sessions.get(id);
        if (session == null || session.isExpired(nowNs))
        {
            throw ErrorCode.TOKEN_INVALID.exception("the session has ended; sign in again");
        }
        sessions.put(id, new BrowserSession(session.authorization, session.beganNs, nowNs));
        return session.authorization;
    }

    public synchronized void end(final String id)
    {
        sessions.remove(id);
    }
}
