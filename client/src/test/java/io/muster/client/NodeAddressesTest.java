package io.muster.client;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeAddressesTest
{
    private static final SessionNode NODE = SessionNode.of("play.example.com:7000");
    private static final InetSocketAddress OLD = new InetSocketAddress("127.0.0.2", 7000);
    private static final InetSocketAddress NEW = new InetSocketAddress("127.0.0.3", 7000);

    private final List<CompletableFuture<InetAddress>> lookups = new ArrayList<>();
    private final NodeAddresses addresses = new NodeAddresses((host) ->
    {
        lookups.add(new CompletableFuture<>());
        return lookups.get(lookups.size() - 1);
    });

    @Test
    void shouldNotLookUpAnAddress()
    {
        assertEquals(OLD, addresses.poll(SessionNode.of("127.0.0.2:7000"), 0));
        assertFalse(addresses.poll(SessionNode.of("[::1]:7000"), 0).isUnresolved());
        assertEquals(List.of(), lookups);
    }

    @Test
    void shouldShareOneLookupAndReportANameWithoutAnAddress()
    {
        final long lateNs = 10 * NodeAddresses.FRESH_NS;
        assertNull(addresses.poll(NODE, 0));
        assertNull(addresses.poll(NODE, lateNs));
        lookups.get(0).complete(null);

        assertTrue(addresses.poll(NODE, lateNs).isUnresolved());
        assertEquals(1, lookups.size());
    }

    @Test
    void shouldUseTheLastAddressWhileLookupsAreSlowOrFail()
    {
        addresses.poll(NODE, 0);
        lookups.get(0).complete(OLD.getAddress());
        assertEquals(OLD, addresses.poll(NODE, 0));

        assertNull(addresses.poll(NODE, NodeAddresses.FRESH_NS));
        assertEquals(OLD, addresses.poll(NODE, NodeAddresses.FRESH_NS + NodeAddresses.PATIENCE_NS));
        lookups.get(1).complete(null);
        assertEquals(OLD, addresses.poll(NODE, 2 * NodeAddresses.FRESH_NS));

        assertNull(addresses.poll(NODE, 3 * NodeAddresses.FRESH_NS));
        lookups.get(2).complete(NEW.getAddress());
        assertEquals(NEW, addresses.poll(NODE, 3 * NodeAddresses.FRESH_NS));
    }

    /** TLS compares the certificate with the name. */
    @Test
    @Timeout(60)
    void shouldKeepTheNameInTheAddress()
    {
        final NodeAddresses ofSystem = new NodeAddresses();
        InetSocketAddress address = null;
        while (address == null)
        {
            Thread.yield();
            address = ofSystem.poll(SessionNode.of("localhost:7000"), 0);
        }

        assertTrue(address.getAddress().isLoopbackAddress());
        assertEquals("localhost", address.getHostString());
    }
}
