package io.muster.session;

import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.FlushSeatDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.UserEnterDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.node.WaitTimeoutException;
import io.muster.node.capture.Capture;
import io.muster.node.link.NodeRegistration.SessionPart;
import io.muster.node.play.TickPace;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.session.feature.CycleClock;
import io.muster.session.gateway.Gateway;
import io.muster.session.gateway.WebSite;
import io.muster.session.key.UserKeys;
import io.muster.session.player.SessionNodeList;
import org.agrona.concurrent.SystemEpochClock;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * A session node on free ports with a real gateway and a real agent. The thread of the test runs the agent step by
 * step, and controls a fake master and fake game nodes. The node's time stands still until the test advances it, so a
 * slow machine neither reaches a deadline nor refills a rate limit. The wall clock only ends a test that hangs.
 */
public final class SessionFixture implements AutoCloseable
{
    public static final byte[] SECRET = "0123456789abcdef0123456789abcdef".getBytes();
    public static final int NODE_ID = 3;

    /** Ends a wait that would never end. */
    public static final int HANG_MS = 120_000;

    public final Gateway gateway;
    public final SessionAgent agent;
    public final Counters counters = new Counters();
    public final FakeBackend backend = new FakeBackend();
    public final ScriptedMaster master = new ScriptedMaster(backend);

    private final AtomicLong nowNs = new AtomicLong(System.nanoTime());
    private final List<RawPlayer> players = new ArrayList<>();
    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private boolean isStopped;

    /** @param overrides names and values of settings, alternating. */
    public SessionFixture(final String... overrides)
    {
        this((WebSite)null, overrides);
    }

    public SessionFixture(final WebSite siteOrNull, final String... overrides)
    {
        this(siteOrNull, Capture.DISABLED, overrides);
    }

    public SessionFixture(final WebSite siteOrNull, final Capture capture, final String... overrides)
    {
        final Map<String, String> values = new HashMap<>();
        values.put("session.keyFile", "unused");
        for (int i = 0; i < overrides.length; i += 2)
        {
            values.put(overrides[i], overrides[i + 1]);
        }
        final Settings all = Settings.of(null, values);
        final SessionSettings settings = new SessionSettings(all);
        all.validate();

        gateway = new Gateway(settings.gateway, settings.gateway.certificate((warning) -> {}), nowNs::get,
            new TickPace(), counters, capture, failures::add, failures::add);
        gateway.start(siteOrNull, (warning) -> {});
        agent = new SessionAgent(
            settings,
            new CycleClock(nowNs::get, SystemEpochClock.INSTANCE),
            gateway.rings(),
            backend,
            new SessionNodeList(NODE_ID, new SessionPart(gateway.tcpPort(), gateway.webSocketPort(), "127.0.0.1", "")),
            new UserKeys(List.of(SECRET), settings.keyLifetimeMs),
            new SessionCounters(counters, gateway.refusals()));
    }

    /** Returns a connected player. */
    public RawPlayer connect()
    {
        final RawPlayer player = new RawPlayer(gateway.tcpPort());
        players.add(player);
        return player;
    }

    /** Returns a player that is logged in. */
    public RawPlayer loggedIn(final long userId)
    {
        final RawPlayer player = connect();
        logIn(player, userId);
        return player;
    }

    /** Logs a player in, and returns its connection id. */
    public long logIn(final RawPlayer player, final long userId)
    {
        player.sendMessage(PlayerFrameEncoder.login(userId, "user-" + userId));
        final long connectionId = awaitUserEnter().connectionId();
        master.entered(connectionId, userId, 0, 0);
        expectMessage(player, WelcomeDecoder.TEMPLATE_ID);
        return connectionId;
    }

    /** Returns a player that is logged in and has an attached seat. */
    public RawPlayer seated(final long userId, final long instanceId)
    {
        final RawPlayer player = loggedIn(userId);
        master.seated(userId, 0, 1, instanceId);
        await(player::receive);
        await(() -> !backend.packets.isEmpty());
        master.seatAttached(instanceId, userId, 0);
        await(player::receive);
        backend.packets.clear();
        return player;
    }

    /** Waits for FlushSeat, and replies as a game node does. */
    public void flushSeat()
    {
        final FlushSeatDecoder flush = awaitFlushSeat();
        master.seatFlushed(flush.instanceId(), flush.userId(), flush.eventSeq());
    }

    /** Returns the next FlushSeat, and discards the packets before it. */
    public FlushSeatDecoder awaitFlushSeat()
    {
        FakeBackend.SentMessage sent = packet();
        while (sent.templateId() != FlushSeatDecoder.TEMPLATE_ID)
        {
            sent = packet();
        }
        return new FlushSeatDecoder().wrapAndApplyHeader(sent.buffer(), 0, new MessageHeaderDecoder());
    }

    public UserEnterDecoder awaitUserEnter()
    {
        await(() -> !backend.commands.isEmpty());
        return master.userEnter();
    }

    /** Returns the next command for the master. */
    public FakeBackend.SentMessage command()
    {
        await(() -> !backend.commands.isEmpty());
        return backend.commands.remove();
    }

    /** Returns the next query for a replica. */
    public FakeBackend.SentMessage query()
    {
        await(() -> !backend.queries.isEmpty());
        return backend.queries.remove();
    }

    /** Returns the next packet for a game node. */
    public FakeBackend.SentMessage packet()
    {
        await(() -> !backend.packets.isEmpty());
        return backend.packets.remove();
    }

    /** Returns the next message to a player, which must have this template. */
    public ReceivedMessage expectMessage(final RawPlayer player, final int templateId)
    {
        final ReceivedMessage received = await(player::receive);
        assertEquals(templateId, received.templateId(), () -> received.toString());
        return received;
    }

    /** Returns the next message to a player, which must be a refusal with this code. */
    public RefusedDecoder expectRefused(final RawPlayer player, final RefusalCode code)
    {
        final RefusedDecoder refused = expectMessage(player, RefusedDecoder.TEMPLATE_ID).refused();
        assertEquals(code, refused.code());
        assertTrue(gateway.refusals().total(code) > 0, "a refusal is counted");
        return refused;
    }

    /** Checks that the next message to a player is Closing with this code, and that the stream ends. */
    public void expectClosing(final RawPlayer player, final RefusalCode code)
    {
        assertEquals(code, expectMessage(player, ClosingDecoder.TEMPLATE_ID).closing().code());
        await(player::isEnded);
        assertTrue(gateway.refusals().total(code) > 0, "a closing is counted");
    }

    /** Runs the agent until a value is available. */
    public <T> T await(final Supplier<T> something)
    {
        final long startNs = System.nanoTime();
        T found = something.get();
        while (found == null)
        {
            if (TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs) > HANG_MS)
            {
                throw new WaitTimeoutException("the test hangs; failures: " + failures);
            }
            step();
            found = something.get();
        }
        return found;
    }

    /** Runs the agent until a condition holds. */
    public void await(final BooleanSupplier condition)
    {
        await(() -> condition.getAsBoolean() ? Boolean.TRUE : null);
    }

    /** Runs the agent until a condition holds, while a millisecond passes in each step. */
    public void awaitInTime(final BooleanSupplier condition)
    {
        await(() ->
        {
            advance(1);
            return condition.getAsBoolean();
        });
    }

    public long nowNs()
    {
        return nowNs.get();
    }

    /** Lets time pass at once. The agent sees the time in its next step, and the event loops in their next sweep. */
    public void advance(final long ms)
    {
        nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    /** Runs the agent once, and gives the event loops time to work. */
    public void step()
    {
        if (agent.doWork() == 0)
        {
            LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(50));
        }
    }

    /** Returns the value of a counter. */
    public long count(final String counter)
    {
        return counters.value(counter);
    }

    /** Stops the agent, as the process does. */
    public void stop()
    {
        isStopped = true;
        agent.onClose();
    }

    @Override
    public void close()
    {
        players.forEach(RawPlayer::close);
        if (!isStopped)
        {
            agent.onClose();
        }
        gateway.close();
        assertEquals(List.of(), List.copyOf(failures), "no event loop has failed");
    }
}
