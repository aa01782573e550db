package io.muster.session.limit;

import io.muster.node.limit.RateLimit;
import io.muster.node.settings.Settings;
import io.muster.session.frame.FrameKind;

import java.util.EnumMap;
import java.util.Map;

/** The settings of a session node that limit what one player can use: connections, memory and rates. */
public final class LimitSettings
{
    public final Map<FrameKind, RateLimit> rates;
    public final RateLimit badFrames;
    public final RateLimit allFrames;
    public final RateLimit receivedBytes;
    public final int outboundBytesMax;
    final RateLimit addressCreates;
    final RateLimit addressRepeats;
    final RateLimit addressCodes;
    /** Limit of users, above which only players with a valid key may log in. */
    public final int guestsMax;
    final long bufferBytesMax;
    final int connectionsMax;
    final int addressConnectionsMax;

    /** @param connectionsMax limit of connections of the node. */
    public LimitSettings(final Settings settings, final int connectionsMax)
    {
        this.connectionsMax = connectionsMax;
        addressConnectionsMax = settings.count(
            "session.addressConnectionsMax", Math.max(1, connectionsMax / 2), 1, connectionsMax,
            "limit of connections of an IPv4 address, or of an IPv6 network (/64)");
        addressCreates = RateLimit.perSecond(settings.count("session.addressCreateRate", 200, 1, 1_000_000,
            "instances a second that players of one address or IPv6 network create; bursts: twice as many"));
        addressCodes = RateLimit.perMinute(settings.count("session.addressWrongCodesMax", 120, 1, 1_000_000,
            "wrong room codes a minute from the players of one address or IPv6 network"));
        guestsMax = connectionsMax - settings.count("session.keyConnections", connectionsMax / 10, 0,
            connectionsMax - 1, "connections that only players with a valid key may use");
        outboundBytesMax = (int)settings.bytes(
            "session.outboundMax", "256k", "16k", "64m", "memory for data that a player has not read; more disconnect");
        bufferBytesMax = settings.bytes(
            "session.bufferMax", "64m", "1m", "64g",
            "memory for data that all players together have not read; the slowest are disconnected first");

        rates = rates(settings);
        addressRepeats = RateLimit.perSecond(settings.count(
            "session.addressRepeatRate", rates.get(FrameKind.REQUEST).countPerSecond(), 1, 1_000_000,
            "like addressCreateRate, for players that tried in the last 5 s; default: session.requestRate"));
        badFrames = RateLimit.perSecond(settings.count(
            "session.badFrameRate", 5, 1, 1_000, "malformed frames a second; more disconnect"));
        allFrames = RateLimit.perSecond(settings.count(
            "session.frameRate", 500, 10, 100_000, "frames a second of all kinds; more are read later"));
        receivedBytes = RateLimit.perSecond((int)settings.bytes(
            "session.byteRate", "256k", "16k", "256m", "bytes a second from a connection; more are read later"));
    }

    private static Map<FrameKind, RateLimit> rates(final Settings settings)
    {
        final Map<FrameKind, RateLimit> rates = new EnumMap<>(FrameKind.class);
        rates.put(FrameKind.CHECK_IN, rate(settings, "session.checkInRate", 2, "check-ins"));
        rates.put(FrameKind.LOGIN, rate(settings, "session.entranceRate", 3, "logins, resumes and logouts"));
        rates.put(FrameKind.HEARTBEAT, rate(settings, "session.heartbeatRate", 20, "heartbeats"));
        rates.put(FrameKind.REQUEST, rate(settings, "session.requestRate", 20, "requests (and ticket messages)"));
        rates.put(FrameKind.QUERY, rate(settings, "session.queryRate", 20, "queries"));
        rates.put(FrameKind.TICKET, rates.get(FrameKind.REQUEST));
        rates.put(FrameKind.CALL, RateLimit.perSecond(settings.count("session.callRate", 50, 20, 100_000,
            "calls to world nodes a second for a connection; bursts may have twice as many")));
        rates.put(FrameKind.PLAY, rate(settings, "session.playRate", 200, "inputs and acknowledgements"));
        return rates;
    }

    private static RateLimit rate(final Settings settings, final String name, final int perSecond, final String frames)
    {
        return RateLimit.perSecond(settings.count(
            name, perSecond, 1, 100_000, frames + " a second for a connection; bursts may have twice as many"));
    }
}
