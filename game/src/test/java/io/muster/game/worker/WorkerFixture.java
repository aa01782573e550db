package io.muster.game.worker;

import io.muster.codecs.HandOverEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.game.GameType;
import io.muster.game.guard.StepLimits;
import io.muster.game.instance.InstanceCounters;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceLimits;
import io.muster.game.instance.MasterPublisher;
import io.muster.game.journal.Journal;
import io.muster.game.output.OutputLimits;
import io.muster.game.saved.SaveChannel;
import io.muster.game.store.StoreChannel;
import io.muster.game.store.StoreClient;
import io.muster.game.stream.EventSender;
import io.muster.game.version.VersionLibrary;
import io.muster.node.status.Counters;
import org.agrona.DirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** A worker whose channel and clock are controlled by a test. */
final class WorkerFixture
{
    /** The limits of unacknowledged outputs. */
    static final OutputLimits OUTPUTS = new OutputLimits(16 * 1024, 16 * 1024, 1 << 30);
    /** The default limits. */
    static final InstanceLimits LIMITS = new InstanceLimits(
        8, 4, OUTPUTS, TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(20), TimeUnit.MILLISECONDS.toNanos(50));

    /** The session node that forwards inputs and acknowledgements. */
    private static final int NODE = 1;

    final ScriptedGame.Type scriptedGames = new ScriptedGame.Type();
    final List<Throwable> failures = new ArrayList<>();
    /** Tasks of the loader; the test runs them. */
    final List<Runnable> loading = new ArrayList<>();
    final InstanceCounters counted;
    /** The sentences of saved games. They are saved only once a test has made a SaveAgent for the channel. */
    final List<String> savesLog = new ArrayList<>();
    final SaveChannel saves = new SaveChannel(() -> {}, savesLog::add, Set.of());
    final WorkerChannel channel = WorkerChannel.ofBytes(1 << 18, 1 << 20, saves);
    final TestMessages messages = new TestMessages();
    /** Formats the commands and packets of the worker. */
    BiFunction<DirectBuffer, Integer, String> summary = MessageSummary::of;
    final InstanceHost host;
    final WorkerAgent worker;
    /** The epoch time at the start; 0 for a host without a clock. */
    long startMs;
    private long nowNs;

    WorkerFixture(final InstanceLimits limits, final GameType... others)
    {
        this(limits, Journal.off(), others);
    }

    WorkerFixture(final InstanceLimits limits, final Journal journal, final GameType... others)
    {
        final Counters counters = new Counters();
        final List<GameType> types = new ArrayList<>(List.of(others));
        types.add(scriptedGames);
        counted = new InstanceCounters(counters);
        host = new InstanceHost(
            limits, new StepLimits(() -> 0, Long.MAX_VALUE, Long.MAX_VALUE), channel.commands(), channel.toPlayers(),
            journal, new StoreClient(new StoreChannel(), 0), new EventSender(1, 1 << 16, this::epochMs).newRecorder(),
            counted, failures::add);
        worker = new WorkerAgent(
            0, 0, () -> nowNs, channel, new VersionLibrary(types), host, loading::add, new Random(1), counters);
    }

    long epochMs()
    {
        return startMs == 0 ? 0 : startMs + TimeUnit.NANOSECONDS.toMillis(nowNs);
    }

    /** Returns the first game that was created. */
    ScriptedGame scriptedGame()
    {
        return scriptedGames.created.get(0);
    }

    void start(final long instanceId, final String gameType, final int seatsMax)
    {
        event(messages.startInstance(instanceId, gameType, seatsMax));
    }

    /** Starts an instance as a master at an earlier feature level does. */
    void startAtLevel(final int level, final long instanceId, final String gameType)
    {
        final int length = messages.startInstance(instanceId, gameType, 0);
        new MessageHeaderEncoder().wrap(messages.buffer, 0).version(level);
        event(length);
    }

    void stop(final long instanceId)
    {
        event(messages.stopInstance(instanceId));
    }

    void end(final long instanceId, final SeatReason reason, final String text)
    {
        event(messages.endInstance(instanceId, reason, text));
    }

    /** Sends the FlushSeat of a player that leaves after an input. */
    void flush(final long instanceId, final long userId, final long inputSeq, final SeatReason reason)
    {
        packet(NODE, messages.flushSeat(NODE, instanceId, userId, inputSeq, reason));
    }

    void offer(final long instanceId, final long userId, final int seat, final String name)
    {
        event(messages.offerSeat(instanceId, userId, seat, name));
    }

    void vacate(final long instanceId, final long userId)
    {
        event(messages.vacateSeat(instanceId, userId));
    }

    void handOver(final long instanceId, final long userId)
    {
        event(new HandOverEncoder().wrapAndApplyHeader(messages.buffer, 0, new MessageHeaderEncoder())
            .instanceId(instanceId).userId(userId).transferId(1).toArea(0).toInstanceId(instanceId + 1)
            .code(RefusalCode.NONE).limit());
    }

    void draining(final boolean isDraining)
    {
        event(messages.nodeDraining(isDraining));
    }

    void newIncarnation(final int incarnation)
    {
        messages.buffer.putInt(0, incarnation);
        channel.events().write(WorkerChannel.NEW_INCARNATION, messages.buffer, 0, Integer.BYTES);
    }

    void attach(
        final int nodeId, final long instanceId, final long userId, final int attachment, final long outputSeq)
    {
        packet(nodeId, messages.attachSeat(nodeId, instanceId, userId, attachment, outputSeq));
    }

    void detach(final long instanceId, final long userId, final int attachment)
    {
        packet(NODE, messages.detachSeat(instanceId, userId, attachment));
    }

    void input(final long instanceId, final long userId, final long inputSeq, final String text)
    {
        input(instanceId, userId, inputSeq, 0, text.getBytes(StandardCharsets.US_ASCII));
    }

    void input(
        final long instanceId, final long userId, final long inputSeq, final long ackedSeq, final byte[] payload)
    {
        packet(NODE, messages.seatInput(instanceId, userId, inputSeq, ackedSeq, payload));
    }

    void ack(final long instanceId, final long userId, final long outputSeq)
    {
        packet(NODE, messages.seatAck(instanceId, userId, outputSeq));
    }

    void ackState(final long instanceId, final long userId, final long stateSeq)
    {
        packet(NODE, messages.seatAck(instanceId, userId, 0, stateSeq));
    }

    /** Runs duty cycles until there is no more work at this time. */
    void work()
    {
        while (worker.doWork() > 0)
        {
            Thread.onSpinWait();
        }
    }

    /** Advances the clock in steps of a millisecond, and runs duty cycles. */
    void advance(final int ms)
    {
        for (int i = 0; i < ms; i++)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(1);
            work();
        }
    }

    /** Advances the clock without duty cycles in between, as if the worker was blocked. */
    void stall(final int ms)
    {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
        work();
    }

    /** Advances the clock, and runs no duty cycle. */
    void skip(final int ms)
    {
        nowNs += TimeUnit.MILLISECONDS.toNanos(ms);
    }

    /** Returns and removes the commands that the worker has sent to the master. */
    List<String> commands()
    {
        final List<String> sent = new ArrayList<>();
        channel.commands().read((typeId, buffer, index, length) ->
        {
            if (typeId != MasterPublisher.INSTANCE_REMOVED)
            {
                sent.add(summary.apply(buffer, index));
            }
        });
        return sent;
    }

    /** Returns and removes the packets that the worker has sent, each preceded by the session node. */
    List<String> packets()
    {
        final List<String> sent = new ArrayList<>();
        while (channel.toPlayers().size() > 0)
        {
            channel.toPlayers().read(new PacketSplitter(
                (nodeId, buffer, index, length) -> sent.add(nodeId + " " + summary.apply(buffer, index))));
        }
        return sent;
    }

    void event(final int length)
    {
        channel.events().write(WorkerChannel.EVENT, messages.buffer, 0, length);
    }

    void packet(final int nodeId, final int length)
    {
        channel.fromPlayers().write(nodeId + 1, messages.buffer, 0, length);
    }
}
