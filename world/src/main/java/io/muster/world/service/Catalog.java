package io.muster.world.service;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServicesOfferedDecoder;
import io.muster.codecs.SwitchHooksEncoder;
import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.Outbox;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Store;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The methods that the game nodes offer. The store keeps them too, so that hooks wait and checks refuse while all game
 * nodes are down, even after a restart of this node. Any thread may read the methods and their nodes.
 */
final class Catalog
{
    /** The offer of a node counts for so long after it was heard, measured when another offer arrives. */
    private static final long KEPT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);
    /** Nodes whose round trips to the masters differ by at most this time are equally near. */
    private static final int NEAR_MS = 10;
    private static final String DOCUMENT = "catalog";

    /** The offer from the store, which no node has made to this one. */
    private static final int STORED = 0;

    private final Map<Integer, Offer> offers = new TreeMap<>();
    private final Store store;
    private final Outbox outbox;

    /** Null until the store or a game node has been heard. */
    private volatile List<Method> methods;
    /** For each hook, if one of the methods is for it. */
    private List<Boolean> hooks;
    private volatile Map<Integer, Offer> live = Map.of();
    private List<Method> stored;
    private List<Boolean> switched = List.of(false, false, false);
    private CompletableFuture<?> access = Futures.DONE;
    private long accessNs;
    private long release;

    /** @param name as in RunCall. */
    record Method(Trigger trigger, String name, String label, String schedule, String zone)
    {
        boolean isFor(final Trigger cause, final String called)
        {
            return name.equals(called) && (trigger == cause || isCallable(trigger) && isCallable(cause));
        }

        static boolean isCallable(final Trigger trigger)
        {
            return trigger == Trigger.PLAYER || trigger == Trigger.BACKEND;
        }
    }

    private record Offer(long version, List<Method> methods, long heardNs, boolean isUp, int roundTripMs)
    {
    }

    Catalog(final Store store, final Outbox outbox)
    {
        this.store = store;
        this.outbox = outbox;
    }

    boolean isKnown()
    {
        return methods != null;
    }

    List<Method> methods()
    {
        return methods == null ? List.of() : methods;
    }

    /** Returns null if there is no such method. */
    Method find(final Trigger trigger, final String name)
    {
        return find(methods(), trigger, name);
    }

    private static Method find(final List<Method> all, final Trigger trigger, final String name)
    {
        for (final Method method : all)
        {
            if (method.isFor(trigger, name))
            {
                return method;
            }
        }
        return null;
    }

    /** Returns the name of a request's method for the ledger and the statistics. */
    String labelOf(final Request request)
    {
        final Method method = find(request.trigger(), request.name());
        return method == null ? CallStatistics.UNKNOWN : method.label;
    }

    /** Returns a number that changes with the code and the balance data that run. It is 0 without a game node. */
    long release()
    {
        return release;
    }

    /** Returns the id of a game node that is up, or 0. */
    int anyNode()
    {
        return live.keySet().stream().findFirst().orElse(0);
    }

    boolean has(final Trigger hook)
    {
        return find(hook, "") != null;
    }

    /** Returns the ids of the game nodes that are up and have a method. */
    List<Integer> nodesWith(final Trigger trigger, final String name)
    {
        return live.entrySet().stream().filter((it) -> find(it.getValue().methods, trigger, name) != null)
            .map(Map.Entry::getKey).toList();
    }

    /** Leaves out the nodes of far regions. A run there would cost each player the round trip, and fail in a cut. */
    List<Integer> nearestOf(final List<Integer> nodeIds)
    {
        final Map<Integer, Offer> up = live;
        final ToIntFunction<Integer> distance = (it) -> up.containsKey(it) ? up.get(it).roundTripMs : Short.MAX_VALUE;
        final int leastMs = nodeIds.stream().mapToInt(distance).min().orElse(0);
        return nodeIds.stream().filter((it) -> distance.applyAsInt(it) - leastMs <= NEAR_MS).toList();
    }

    void on(final ServicesOfferedDecoder packet, final long nowNs)
    {
        final long version = packet.version();
        final boolean isDeployed = packet.isDeployed() == BooleanType.TRUE;
        final int nodeId = packet.nodeId();
        final List<Method> offered = new ArrayList<>();
        packet.methods()
            .forEach((it) -> offered.add(new Method(it.trigger(), it.name(), it.label(), it.schedule(), it.zone())));
        offers.values().removeIf((it) -> nowNs - it.heardNs > KEPT_NS || isDeployed && it.version != version ||
            !it.isUp && !offered.isEmpty() && it.version == Keyword.NONE);
        offers.put(nodeId, new Offer(version, offered, nowNs, true, Math.max(0, packet.roundTripMs())));
        update();
    }

    void onNodeGone(final int nodeId)
    {
        if (offers.computeIfPresent(
            nodeId, (same, it) -> new Offer(it.version, it.methods, it.heardNs, false, 0)) != null)
        {
            update();
        }
    }

    /** The command of an earlier incarnation may be lost. */
    void onAccepted()
    {
        switched = switched.contains(true) ? List.of(false, false, false) : switched;
    }

    private void update()
    {
        final Map<Integer, Offer> up = new TreeMap<>(offers);
        up.values().removeIf((it) -> !it.isUp);
        live = up;
        methods = offers.values().stream().flatMap((it) -> it.methods.stream()).distinct().toList();
        hooks = hooksOf(methods);
        release = up.values().stream().mapToLong((it) -> TextHash.of(it.version + " " + it.methods)).distinct().sum();
    }

    /** Reads the stored catalog once, and stores and announces each change. */
    void poll(final long nowNs)
    {
        if (methods != null && !hooks.equals(switched))
        {
            switchHooks();
        }
        if (access.isDone() && (stored == null || !stored.equals(methods)) &&
            (accessNs == 0 || nowNs - accessNs >= RETRY_NS))
        {
            accessNs = nowNs;
            access = stored == null ?
                Books.read(store, Books.CLUSTER).thenAccept((books) -> onLoaded(books, nowNs)) : save(methods);
        }
    }

    private static List<Boolean> hooksOf(final List<Method> all)
    {
        return Stream.of(Trigger.LOGGED_IN, Trigger.MATCH_ENDED, Trigger.TICKET)
            .map((hook) -> all.stream().anyMatch((it) -> it.trigger == hook)).toList();
    }

    private void switchHooks()
    {
        switched = hooks;
        final IntFunction<BooleanType> flag = (i) -> hooks.get(i) ? BooleanType.TRUE : BooleanType.FALSE;
        outbox.command((buffer, header) -> new SwitchHooksEncoder().wrapAndApplyHeader(buffer, 0, header)
            .hasLogins(flag.apply(0)).hasResults(flag.apply(1)).checksTickets(flag.apply(2)).limit());
    }

    private void onLoaded(final Books books, final long nowNs)
    {
        stored = books.has(DOCUMENT) ? List.of(Task.read(books.get(DOCUMENT).contents(), Method[].class)) : List.of();
        if (offers.values().stream().allMatch((it) -> it.version == Keyword.NONE))
        {
            offers.put(STORED, new Offer(Keyword.NONE, stored, nowNs, false, 0));
            update();
        }
        switched = hooksOf(stored).contains(true) ? List.of() : switched;
    }

    private CompletableFuture<?> save(final List<Method> all)
    {
        return store.commit(Commit.of(Books.CLUSTER,
            Change.put(StoreLimits.SERVICES, DOCUMENT, StoreLimits.ANY_VERSION, Task.bytesOf(all))))
            .thenAccept((outcome) -> stored = outcome.code() == RefusalCode.NONE ? all : stored);
    }
}
