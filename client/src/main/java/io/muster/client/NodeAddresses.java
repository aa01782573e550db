package io.muster.client;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The addresses of session nodes. A name is looked up on a short-lived thread, so that slow DNS stalls neither the
 * application's loop nor the other players. If a lookup is slow or fails, the last known address is used. Owned by the
 * thread that polls the client.
 */
final class NodeAddresses
{
    /** The time for which the result of a lookup serves all players. */
    static final long FRESH_NS = TimeUnit.SECONDS.toNanos(1);
    /** The time for which a connection waits for a lookup, if the name has a known address. */
    static final long PATIENCE_NS = TimeUnit.MILLISECONDS.toNanos(250);

    /** Beyond this number, all names are forgotten. */
    private static final int NAMES_MAX = 4_096;
    private static final Pattern LITERAL = Pattern.compile("[0-9.]+|.*:.*");

    private final Map<String, HostLookup> lookups = new HashMap<>();
    private final Function<String, CompletableFuture<InetAddress>> resolver;

    private static final class HostLookup
    {
        CompletableFuture<InetAddress> pending;
        InetAddress address;
        /** The start of the pending lookup, or else the end of the last one. */
        long changeNs;
    }

    NodeAddresses()
    {
        this((host) ->
            CompletableFuture.supplyAsync(() -> new InetSocketAddress(host, 0).getAddress(), NodeAddresses::run));
    }

    /** @param resolver starts a lookup, whose result is null for a name without an address. */
    NodeAddresses(final Function<String, CompletableFuture<InetAddress>> resolver)
    {
        this.resolver = resolver;
    }

    /** Returns the address of a node, which is unresolved if the name has none; or null if the caller must wait. */
    InetSocketAddress poll(final SessionNode node, final long nowNs)
    {
        if (LITERAL.matcher(node.host()).matches())
        {
            return new InetSocketAddress(node.host(), node.tcpPort());
        }
        final HostLookup lookup = lookupOf(node.host(), nowNs);
        if (lookup.pending != null && (lookup.address == null || nowNs - lookup.changeNs < PATIENCE_NS))
        {
            return null;
        }
        return lookup.address == null ? InetSocketAddress.createUnresolved(node.host(), node.tcpPort()) :
            new InetSocketAddress(lookup.address, node.tcpPort());
    }

    private HostLookup lookupOf(final String host, final long nowNs)
    {
        final boolean isNew = !lookups.containsKey(host);
        if (isNew && lookups.size() == NAMES_MAX)
        {
            lookups.clear();
        }
        final HostLookup lookup = lookups.computeIfAbsent(host, (ignored) -> new HostLookup());
        if (isNew || lookup.pending == null && nowNs - lookup.changeNs >= FRESH_NS)
        {
            lookup.pending = resolver.apply(host);
            lookup.changeNs = nowNs;
        }
        if (lookup.pending != null && lookup.pending.isDone())
        {
            final InetAddress address = lookup.pending.exceptionally((failure) -> null).join();
            lookup.address = address == null ? lookup.address : address;
            lookup.pending = null;
            lookup.changeNs = nowNs;
        }
        return lookup;
    }

    private static void run(final Runnable lookup)
    {
        final Thread thread = new Thread(lookup, "muster-name-lookup");
        thread.setDaemon(true);
        thread.start();
    }
}
