package io.muster.node.name;

import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.thread.AeronLauncher;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test runs the lookups itself, so a lookup is as slow as the test wants. */
class HostAddressesTest
{
    private static final InetAddress OLD = new InetSocketAddress("127.0.0.2", 0).getAddress();
    private static final InetAddress NEW = new InetSocketAddress("127.0.0.3", 0).getAddress();

    private final Map<String, InetAddress> dns = new HashMap<>(Map.of("master-0", OLD, "game-1", OLD));
    private final List<String> asked = new ArrayList<>();
    private final List<Runnable> slowLookups = new ArrayList<>();
    private final List<Runnable> timers = new ArrayList<>();
    private boolean isSlow;
    private long nowNs;
    private final HostAddresses addresses = new HostAddresses(this::lookUp, this::start, timers::add, () -> nowNs);

    @Test
    void shouldNeverLookUpAnAddress()
    {
        addresses.keepFresh(List.of("127.0.0.2", "::1"));

        assertEquals(OLD, addresses.addressOf("127.0.0.2"));
        assertTrue(addresses.addressOf("::1").isLoopbackAddress());
        assertTrue(addresses.awaitAddressOf("[::1]").isLoopbackAddress());
        assertNull(addresses.addressOf("no:address"));
        assertEquals(List.of(), asked);
        assertFalse(HostAddresses.isLiteral("256.0.0.1"));
    }

    @Test
    void shouldReplyWithTheLastAddressWhileALookupIsSlow()
    {
        addresses.keepFresh(List.of("master-0"));
        isSlow = true;
        dns.put("master-0", NEW);
        age();
        age();

        assertEquals(OLD, new DriverNameResolver(addresses).resolve("master-0", "endpoint", true));
        assertEquals(OLD, addresses.awaitAddressOf("master-0"));
        assertEquals(1, slowLookups.size(), "a name has one lookup at a time");
        slowLookups.get(0).run();
        assertEquals(NEW, addresses.addressOf("master-0"));
    }

    @Test
    void shouldKeepTheLastAddressWhileLookupsFail()
    {
        addresses.keepFresh(List.of("master-0"));
        dns.remove("master-0");
        age();
        assertEquals(OLD, addresses.addressOf("master-0"));
        assertEquals(1, addresses.unresolvedCount());

        dns.put("master-0", NEW);
        age();
        assertEquals(NEW, addresses.addressOf("master-0"));
        assertEquals(0, addresses.unresolvedCount());
    }

    @Test
    void shouldFindANameThatHadNoAddressAtTheStart()
    {
        addresses.keepFresh(List.of("master-1"));
        addresses.keepFresh(List.of("master-1"));
        assertNull(addresses.addressOf("master-1"));

        dns.put("master-1", NEW);
        age();
        assertEquals(NEW, addresses.addressOf("master-1"));
        assertEquals(List.of("master-1", "master-1"), asked);
    }

    @Test
    void shouldLookUpOtherNamesOnRequestOnly()
    {
        assertEquals(OLD, addresses.addressOf("game-1"));
        dns.put("game-1", NEW);
        assertEquals(OLD, addresses.addressOf("game-1"));
        age();
        assertEquals(List.of("game-1"), asked);

        assertEquals(NEW, addresses.addressOf("game-1"));
    }

    /** If each request waited for its own 50 ms, this test would take minutes. */
    @Test
    @Timeout(60)
    void shouldNotAddUpTheWaitsForManySlowNames()
    {
        isSlow = true;
        for (int i = 1; i <= 4_096; i++)
        {
            assertNull(addresses.addressOf("game-" + i));
        }

        slowLookups.get(0).run();
        assertEquals(OLD, addresses.addressOf("game-1"));
    }

    @Test
    void shouldForgetTheOldestNameThatIsNotInTheSettings()
    {
        addresses.keepFresh(List.of("master-0"));
        for (int i = 1; i <= HostAddresses.NAMES_MAX; i++)
        {
            addresses.addressOf("game-" + i);
        }
        dns.clear();

        assertEquals(OLD, addresses.addressOf("master-0"));
        assertNull(addresses.addressOf("game-1"));
    }

    /** The lookup of the first name ends only after that of the second name has begun. */
    @Test
    void shouldLookUpAllNamesSideBySideAtTheStart()
    {
        final CompletableFuture<InetAddress> second = new CompletableFuture<>();
        final HostAddresses threaded = new HostAddresses(
            (name) -> "master-1".equals(name) && second.complete(NEW) ? OLD : second.join(),
            (task) -> new Thread(task).start(), timers::add, () -> nowNs);

        threaded.keepFresh(List.of("master-0", "master-1"));

        assertEquals(NEW, threaded.addressOf("master-0"));
        assertEquals(OLD, threaded.addressOf("master-1"));
    }

    @Test
    void shouldBeTheResolverOfTheMediaDriver(@TempDir final Path dir)
    {
        final NodeSettings settings =
            new NodeSettings(Settings.of(null, Map.of("node.aeronDir", dir.resolve("driver").toString())), "game");

        assertEquals(new DriverNameResolver(HostAddresses.SYSTEM),
            AeronLauncher.driverContext(settings, Throwable::printStackTrace).nameResolver());
    }

    private InetAddress lookUp(final String name)
    {
        asked.add(name);
        return dns.get(name);
    }

    private void start(final Runnable lookup)
    {
        if (isSlow)
        {
            slowLookups.add(lookup);
        }
        else
        {
            lookup.run();
        }
    }

    private void age()
    {
        nowNs += HostAddresses.FRESH_NS;
        final List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }
}
