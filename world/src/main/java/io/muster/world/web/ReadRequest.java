package io.muster.world.web;

import java.net.InetAddress;
import java.nio.ByteBuffer;

/**
 * The parts of an HTTP request that the read API uses. An absent header is empty.
 *
 * @param target  the path with its query; null if the request is no valid HTTP.
 * @param network of the caller; see {@link #networkOf}.
 */
record ReadRequest(String method, String target, String origin, String ifNoneMatch, long network)
{
    /** Returns an IPv4 address, or the network (/64) of an IPv6 address. */
    static long networkOf(final InetAddress address)
    {
        final ByteBuffer bytes = ByteBuffer.wrap(address.getAddress());
        return bytes.remaining() == Integer.BYTES ? Integer.toUnsignedLong(bytes.getInt()) : bytes.getLong();
    }
}
