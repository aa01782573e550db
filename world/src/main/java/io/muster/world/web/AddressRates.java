package io.muster.world.web;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A token bucket for each IPv4 address and each IPv6 network (/64). */
final class AddressRates
{
    /** Networks that are remembered. The one that has been silent longest is forgotten first. */
    private static final int NETWORKS_MAX = 65_536;

    private final Map<Long, Long> fullNsByNetwork = new LinkedHashMap<>();
    private final long intervalNs;
    private final long burstNs;

    AddressRates(final int perSecond, final int burst)
    {
        intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        burstNs = intervalNs * (burst - 1);
    }

    static long networkOf(final InetAddress address)
    {
        final ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return bytes.remaining() == Integer.BYTES ? Integer.toUnsignedLong(bytes.getInt()) : bytes.getLong();
    }

    /** Takes a token. @return 0, or the time until the network has a token again. */
    long take(final long network, final long nowNs)
    {
        final Long fullNs = fullNsByNetwork.remove(network);
        final long usedNs = fullNs == null ? 0 : Math.max(0, fullNs - nowNs);
        final long waitNs = Math.max(0, usedNs - burstNs);
        fullNsByNetwork.put(network, nowNs + usedNs + (waitNs == 0 ? intervalNs : 0));
        if (fullNsByNetwork.size() > NETWORKS_MAX)
        {
            fullNsByNetwork.remove(fullNsByNetwork.keySet().iterator().next());
        }
        return waitNs;
    }
}
