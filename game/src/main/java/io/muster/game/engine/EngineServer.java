package io.muster.game.engine;

import io.muster.node.time.RunClock;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The life of one engine server: its state, its instance and its deadlines. It starts and reads no process itself. */
final class EngineServer
{
    /** The time for a server to end by itself: after the end of its instance, and again after SIGTERM. */
    static final long END_NS = TimeUnit.SECONDS.toNanos(10);
    /** The time between Shutdown and SIGTERM, in which the reply arrives. */
    static final long REPLY_NS = TimeUnit.SECONDS.toNanos(1);
    /** A Ready so soon after the allocation is a repeat that has crossed the allocation. */
    private static final long CROSSING_NS = TimeUnit.SECONDS.toNanos(2);
    /** The labels of a server, and its annotations. A further key is refused. */
    private static final int KEYS_MAX = 64;
    private static final int VALUE_CHARS_MAX = 4_096;

    final EngineType type;
    final String name;
    final List<Integer> ports;
    final long startedNs;
    final String uid = UUID.randomUUID().toString();
    final Instant created = Instant.now();
    final Map<String, String> labels = new TreeMap<>();
    final Map<String, String> annotations = new TreeMap<>();
    /** Null until the server uses the player tracking of Agones. */
    TrackedPlayers tracked;
    ServerState state = ServerState.SCHEDULED;
    /** The instance, also after its end; null until the allocation, and again after Ready. */
    EngineGame game;
    /** Rises with each change that the SDK can see. */
    long revision = 1;
    /** The time of the last change of the state. */
    long sinceNs;
    long residentBytes;
    /** The sentence about a crash, or null. */
    String failure;
    boolean hasBeenReady;
    /** The instances that this server has had. */
    int instances;
    /** True if the node has decided to stop this server. */
    boolean isRetired;
    /** True if the server only tries a version, on ports that players cannot reach. */
    boolean isProbe;

    private long readyCalls;
    private long pingNs;
    private long reservedNs;
    private long inPlayNs;

    EngineServer(final EngineType type, final String name, final List<Integer> ports, final long nowNs)
    {
        this.type = type;
        this.name = name;
        this.ports = ports;
        startedNs = nowNs;
        sinceNs = nowNs;
    }

    /** True for a server that counts as warm: it has no instance, and does not end. */
    boolean isSpare()
    {
        return game == null && !state.isEnding();
    }

    /** After an allocation this ends the instance, and the server waits for the next. */
    void ready(final long nowNs)
    {
        readyCalls++;
        if (game != null && !game.isOver && !game.hasResult && (nowNs - sinceNs < CROSSING_NS || isOfStart(nowNs)))
        {
            return;
        }
        if (game != null && !state.isEnding())
        {
            game.end(null);
            game = null;
        }
        enter(ServerState.READY, nowNs);
    }

    /** Unreal's SDK calls Ready by itself. So a server that does that too calls it twice while it starts. */
    private boolean isOfStart(final long nowNs)
    {
        return readyCalls == 2 && nowNs - startedNs < TimeUnit.SECONDS.toNanos(type.file.startSeconds()) &&
            game.roster.seated().size() == game.roster.all().size();
    }

    /** @param seconds 0 for ever. An instance is not affected. */
    void reserve(final long seconds, final long nowNs)
    {
        SdkRefusal.require(seconds >= 0, "seconds must not be negative");
        if (game == null && !state.isEnding())
        {
            enter(ServerState.RESERVED, nowNs);
            sinceNs = nowNs;
            reservedNs = seconds == 0 ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(seconds);
        }
    }

    void ping(final long nowNs)
    {
        pingNs = nowNs;
    }

    void put(final Map<String, String> into, final String key, final String value)
    {
        SdkRefusal.require(key.matches("[\\w.-]{1,59}"), "a key is 1 to 59 of a-z A-Z 0-9 - _ .");
        SdkRefusal.require(value.length() <= VALUE_CHARS_MAX, "a value has at most " + VALUE_CHARS_MAX + " characters");
        final String prefixed = "agones.dev/sdk-" + key;
        SdkRefusal.require(into.size() < KEYS_MAX || into.containsKey(prefixed),
            "there are " + KEYS_MAX + " keys already");
        revision += value.equals(into.put(prefixed, value)) ? 0 : 1;
    }

    void allocate(final EngineGame newGame, final long nowNs)
    {
        game = newGame;
        instances++;
        inPlayNs = nowNs;
        annotations.put("agones.dev/last-allocated", Instant.now().toString());
        enter(ServerState.ALLOCATED, nowNs);
    }

    void shutDown(final long nowNs)
    {
        enter(ServerState.SHUTDOWN, nowNs);
        if (game != null)
        {
            game.end(failure);
        }
    }

    void retire(final long nowNs)
    {
        isRetired |= !state.isEnding();
        shutDown(nowNs);
    }

    /** Notes the first failure, unless the server ends anyway. */
    void fail(final String sentence, final long nowNs)
    {
        if (!state.isEnding())
        {
            failure = sentence;
            enter(ServerState.UNHEALTHY, nowNs);
            shutDown(nowNs);
        }
    }

    /** An exit with the status 0 ends an instance as Shutdown does. */
    void onExit(final int status, final long nowNs)
    {
        if (status != 0 || game == null)
        {
            final String cause = status > 128 && status < 160 ? "was ended by signal " + (status - 128) :
                "exited with status " + status;
            fail(cause + (hasBeenReady ? "" : " before it called Ready"), nowNs);
        }
        shutDown(nowNs);
    }

    /** Changes the state, unless the server ends. */
    void enter(final ServerState next, final long nowNs)
    {
        if (!state.isEnding() && state != next)
        {
            pingNs = state == ServerState.SCHEDULED ? nowNs : pingNs;
            hasBeenReady |= !next.isEnding();
            state = next;
            sinceNs = nowNs;
            revision++;
        }
    }

    /** Applies the deadlines and the limit of memory. */
    void poll(final long nowNs)
    {
        final EngineFile file = type.file;
        inPlayNs = game == null || game.isOver ? inPlayNs : nowNs;
        if (residentBytes > file.memoryMax())
        {
            fail("used " + (residentBytes >> 20) + " MiB; its memoryMax is " + (file.memoryMax() >> 20) + " MiB",
                nowNs);
        }
        else if (state == ServerState.SCHEDULED && nowNs - sinceNs >= stretched(file.startSeconds()))
        {
            fail("did not call Ready in " + file.startSeconds() + " s; see startSeconds", nowNs);
        }
        else if (hasBeenReady && file.healthSeconds() > 0 && nowNs - pingNs >= stretched(file.healthSeconds()))
        {
            fail("did not call Health for " + file.healthSeconds() + " s; see healthSeconds", nowNs);
        }
        else if (state == ServerState.RESERVED && nowNs - sinceNs >= reservedNs)
        {
            enter(ServerState.READY, nowNs);
        }
        else if (game != null && nowNs - inPlayNs >= END_NS)
        {
            retire(nowNs);
        }
    }

    private static long stretched(final int seconds)
    {
        return RunClock.INSTANCE.stretch(TimeUnit.SECONDS.toNanos(seconds));
    }
}
