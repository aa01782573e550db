package io.muster.replay.instance;

import io.muster.codecs.AttachSeatEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.DetachSeatEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.OfferSeatEncoder;
import io.muster.codecs.SeatInputEncoder;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.codecs.StopInstanceEncoder;
import io.muster.game.GameType;
import io.muster.game.instance.InstanceCounters;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceLimits;
import io.muster.game.journal.Journal;
import io.muster.game.output.OutputLimits;
import io.muster.game.version.VersionLibrary;
import io.muster.game.worker.WorkerAgent;
import io.muster.game.worker.WorkerChannel;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;

/** A worker of a game node that captures, with a clock that the test advances. */
final class CapturingGameHost implements AutoCloseable
{
    private static final InstanceLimits LIMITS = new InstanceLimits(
        100, 64, new OutputLimits(64 * 1024, 64 * 1024, 1 << 30),
        TimeUnit.SECONDS.toNanos(1), TimeUnit.SECONDS.toNanos(20), 1);

    private static final byte[] NOTHING = {};

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final WorkerChannel channel = WorkerChannel.ofBytes(1 << 18, 1 << 20);
    private final byte[] gameType;
    private final Capture capture;
    private final CaptureWriter writer;
    private final WorkerAgent worker;
    private long nowNs;
    private boolean isKilled;

    CapturingGameHost(final Path dir, final GameType type)
    {
        gameType = GameTypes.bytesOf(type.name());
        final CaptureSettings settings = new CaptureSettings(
            Settings.of(null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0")));
        final Counters counters = new Counters();
        capture = Capture.of(settings, counters);
        writer = new CaptureWriter(capture, settings, NodeKind.GAME, 1, System::currentTimeMillis, System.err);
        writer.onStart();
        worker = new WorkerAgent(0, 0, () -> nowNs, channel, new VersionLibrary(List.of(type)), new InstanceHost(
            LIMITS, channel.commands(), channel.toPlayers(), new Journal(capture.createRing(),
                TimeUnit.SECONDS.toNanos(2)),
            new InstanceCounters(counters), (thrown) -> {}), Runnable::run, new Random(1), counters);
    }

    void start(final long instanceId)
    {
        final StartInstanceEncoder encoder = new StartInstanceEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).seed(instanceId * 31).seatsMax((short)4).putGameType(gameType, 0)
            .version(0).matchId(0).queue(0).code(0).isUnlisted(BooleanType.FALSE).attributesCount(0);
        encoder.putParameters(NOTHING, 0, 0);
        event(encoder.encodedLength());
    }

    void offer(final long instanceId, final int seat, final String name)
    {
        final OfferSeatEncoder encoder = new OfferSeatEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(100 * instanceId + seat).seat((short)seat).team((short)0).partyId(0)
            .eventSeq(0).accountId(0).fence(0)
            .name(name).putJoinData(NOTHING, 0, 0).putTicket(NOTHING, 0, 0);
        event(encoder.encodedLength());
    }

    void stop(final long instanceId)
    {
        final StopInstanceEncoder encoder = new StopInstanceEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, header).instanceId(instanceId);
        event(encoder.encodedLength());
    }

    void input(final long instanceId, final int seat, final long inputSeq, final int value)
    {
        input(instanceId, seat, inputSeq, new byte[]{(byte)value});
    }

    void input(final long instanceId, final int seat, final long inputSeq, final byte[] payload)
    {
        final SeatInputEncoder encoder = new SeatInputEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(100 * instanceId + seat).inputSeq(inputSeq).ackedOutputSeq(0)
            .ackedStateSeq(0).eventSeq(0).attachment(SeatInputEncoder.attachmentNullValue())
            .putPayload(payload, 0, payload.length);
        packet(encoder.encodedLength());
    }

    void attach(final long instanceId, final int seat, final int attachment)
    {
        final AttachSeatEncoder encoder = new AttachSeatEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(100 * instanceId + seat).outputSeq(0).nodeId(1).attachment(attachment)
            .playerVersion((short)MessageHeaderEncoder.SCHEMA_VERSION).eventSeq(0);
        packet(encoder.encodedLength());
    }

    void detach(final long instanceId, final int seat, final int attachment)
    {
        final DetachSeatEncoder encoder = new DetachSeatEncoder();
        encoder.wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).userId(100 * instanceId + seat).attachment(attachment);
        packet(encoder.encodedLength());
    }

    void advance(final int ms)
    {
        for (int i = 0; i < ms; i += 5)
        {
            nowNs += TimeUnit.MILLISECONDS.toNanos(5);
            work();
        }
    }

    void capture(final boolean on)
    {
        capture.setEnabled(on);
    }

    /** Prevents the orderly end of the worker. */
    void kill()
    {
        isKilled = true;
    }

    @Override
    public void close()
    {
        if (!isKilled)
        {
            worker.onClose();
        }
        writer.onClose();
    }

    private void packet(final int encodedLength)
    {
        channel.fromPlayers().write(1, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
        work();
    }

    private void event(final int encodedLength)
    {
        channel.events().write(WorkerChannel.EVENT, buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
        work();
    }

    private void work()
    {
        while (worker.doWork() > 0)
        {
            Thread.onSpinWait();
        }
        channel.commands().read((type, event, index, length) -> {});
        writer.doWork();
    }
}
