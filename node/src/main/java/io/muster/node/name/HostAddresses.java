package io.muster.node.name;

import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The last known address of each host name. Each lookup has a thread of its own, so a slow name delays no other name.
 * A lookup that fails keeps the last address. Thread-safe.
 * <p>
 * The names in the settings are {@linkplain #keepFresh kept fresh}, and a request for their address never waits. Other
 * names, such as those of nodes that register, can be thousands, so they are looked up only on request. Such a request
 * waits briefly, because a node that has restarted often has a new address, and a healthy DNS server replies within a
 * few milliseconds. All requests together wait at most {@value #WAIT_MS} ms in a second.
 */
public final class HostAddresses
{
    /** The age at which an address is looked up again. */
    static final long FRESH_NS = TimeUnit.SECONDS.toNanos(2);
    /** Beyond this number, the name that was not requested for the longest time is forgotten. */
    static final int NAMES_MAX = 8_192;

    private static final long WAIT_MS = 50;
    private static final long WAIT_PERIOD_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long FIRST_LOOKUP_NS = TimeUnit.SECONDS.toNanos(30);
    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Executor THREADS = Executors.newCachedThreadPool(HostAddresses::newThread);

    /** The addresses of this process, from the resolver of the operating system. */
    public static final HostAddresses SYSTEM = new HostAddresses(HostAddresses::fromSystem, THREADS,
        CompletableFuture.delayedExecutor(FRESH_NS, TimeUnit.NANOSECONDS, THREADS), SystemNanoClock.INSTANCE);

    private final Function<String, InetAddress> resolver;
    private final Executor now;
    private final Executor later;
    private final NanoClock clock;
    /** In the order of the last request. */
    private final Map<String, KnownName> names = new LinkedHashMap<>(16, 0.75f, true);
    private long periodNs;
    private long waitedNs;

    private static final class KnownName
    {
        final String name;
        InetAddress address;
        boolean isKeptFresh;
        boolean isPending;
        boolean hasResult;
        boolean hasFailed;
        long startNs;
        long resultNs;

        KnownName(final String name)
        {
            this.name = name;
        }
    }

    /**
     * @param resolver may block; returns null for a name without an address.
     * @param now      runs a lookup.
     * @param later    runs a task after {@link #FRESH_NS}.
     */
    HostAddresses(
        final Function<String, InetAddress> resolver, final Executor now, final Executor later, final NanoClock clock)
    {
        this.resolver = resolver;
        this.now = now;
        this.later = later;
        this.clock = clock;
        periodNs = clock.nanoTime();
    }

    /** True for an IP address in its usual form, which needs no lookup. */
    public static boolean isLiteral(final String host)
    {
        return host.indexOf(':') >= 0 || IPV4.matcher(host).matches();
    }

    /** Returns the last known address of a host, or null if there is none yet. For threads that must not block. */
    public InetAddress addressOf(final String host)
    {
        return isLiteral(host) ? parse(host) : lastAddressOf(host, false);
    }

    /** Like {@link #addressOf}, but waits up to half a minute for the first lookup of a name. */
    public InetAddress awaitAddressOf(final String host)
    {
        return isLiteral(host) ? parse(host) : lastAddressOf(host, true);
    }

    /**
     * Looks up some hosts now, side by side, and then every two seconds as long as the process runs. Waits up to half a
     * minute for the first results, so it is called at the start of a process.
     */
    public synchronized void keepFresh(final Collection<String> hosts)
    {
        final List<KnownName> kept = hosts.stream().filter((host) -> !isLiteral(host)).map(this::known).toList();
        for (final KnownName known : kept)
        {
            if (!known.isKeptFresh)
            {
                known.isKeptFresh = true;
                refreshForEver(known);
            }
        }
        kept.forEach(this::awaitFirstResult);
    }

    /** Returns the number of names that are kept fresh and whose last lookup has failed. */
    public synchronized long unresolvedCount()
    {
        return names.values().stream().filter((known) -> known.isKeptFresh && known.hasFailed).count();
    }

    private synchronized InetAddress lastAddressOf(final String name, final boolean awaitsFirstResult)
    {
        final KnownName known = known(name);
        if (!known.isKeptFresh && (!known.hasResult || clock.nanoTime() - known.resultNs >= FRESH_NS))
        {
            startLookup(known);
        }
        if (awaitsFirstResult && !known.hasResult)
        {
            awaitFirstResult(known);
        }
        else if (!known.isKeptFresh && known.isPending)
        {
            awaitBriefly(known);
        }
        return known.address;
    }

    private KnownName known(final String name)
    {
        if (names.size() >= NAMES_MAX && !names.containsKey(name))
        {
            names.values().stream().filter((known) -> !known.isKeptFresh).findFirst()
                .ifPresent((oldest) -> names.remove(oldest.name));
        }
        return names.computeIfAbsent(name, KnownName::new);
    }

    private synchronized void refreshForEver(final KnownName known)
    {
        startLookup(known);
        later.execute(() -> refreshForEver(known));
    }

    private void startLookup(final KnownName known)
    {
        if (!known.isPending)
        {
            known.isPending = true;
            known.startNs = clock.nanoTime();
            now.execute(() -> lookUp(known));
        }
    }

    private void lookUp(final KnownName known)
    {
        InetAddress address = null;
        try
        {
            address = resolver.apply(known.name);
        }
        finally
        {
            onResult(known, address);
        }
    }

    private synchronized void onResult(final KnownName known, final InetAddress address)
    {
        known.hasFailed = address == null;
        known.address = known.hasFailed ? known.address : address;
        known.isPending = false;
        known.hasResult = true;
        known.resultNs = clock.nanoTime();
        notifyAll();
    }

    private void awaitFirstResult(final KnownName known)
    {
        await(() -> known.hasResult, known.startNs + FIRST_LOOKUP_NS - clock.nanoTime());
    }

    /** Waits only for a lookup that has just begun, and only while this second has waiting time left. */
    private void awaitBriefly(final KnownName known)
    {
        final long nowNs = clock.nanoTime();
        if (nowNs - periodNs >= WAIT_PERIOD_NS)
        {
            periodNs = nowNs;
            waitedNs = 0;
        }
        final long leftNs = TimeUnit.MILLISECONDS.toNanos(WAIT_MS) - Math.max(waitedNs, nowNs - known.startNs);
        final long spentNs = await(() -> !known.isPending, leftNs);
        waitedNs += spentNs;
    }

    /** Releases the lock while it waits. Returns the time that it has waited. */
    private long await(final BooleanSupplier condition, final long timeoutNs)
    {
        final long startNs = System.nanoTime();
        long spentNs = 0;
        try
        {
            while (!condition.getAsBoolean() && spentNs < timeoutNs)
            {
                TimeUnit.NANOSECONDS.timedWait(this, timeoutNs - spentNs);
                spentNs = System.nanoTime() - startNs;
            }
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
        }
        return spentNs;
    }

    /** The JDK never looks up a text in brackets, not even a malformed one. */
    private static InetAddress parse(final String literal)
    {
        return fromSystem(literal.indexOf(':') < 0 || literal.startsWith("[") ? literal : '[' + literal + ']');
    }

    private static InetAddress fromSystem(final String host)
    {
        try
        {
            return InetAddress.getByName(host);
        }
        catch (final UnknownHostException | IllegalArgumentException ex)
        {
            return null;
        }
    }

    private static Thread newThread(final Runnable task)
    {
        final Thread thread = new Thread(task, "name-lookup");
        thread.setDaemon(true);
        return thread;
    }
}
