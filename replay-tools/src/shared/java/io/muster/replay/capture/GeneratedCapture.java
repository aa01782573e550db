package io.muster.replay.capture;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.EventBatchEncoder;
import io.muster.codecs.GameBegunEncoder;
import io.muster.codecs.GameJoinedEncoder;
import io.muster.codecs.GameTickedEncoder;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.LoginEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatAcceptedEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.UserRefusedEncoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureRing;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.file.Path;
import java.util.Map;

/** Writes a capture with the real writer, one batch per message. */
final class GeneratedCapture implements AutoCloseable
{
    static final int NODE = 9;

    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[4096]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final CaptureRing ring;
    private final CaptureWriter writer;

    /** @param startMs start time of the process. */
    GeneratedCapture(final Path dir, final NodeKind kind, final int nodeId, final long startMs)
    {
        final CaptureSettings settings = new CaptureSettings(Settings.of(
            null, Map.of("capture.dir", dir.toString(), "capture.diskMin", "0", "capture.ring", "64k")));
        final Capture capture = Capture.of(settings, new Counters());
        ring = capture.createRing();
        writer = new CaptureWriter(capture, settings, kind, nodeId, () -> startMs, System.err);
        writer.onStart();
    }

    static GeneratedCapture session(final Path dir)
    {
        return new GeneratedCapture(dir, NodeKind.SESSION, NODE, 1_700_000_000_000L);
    }

    GeneratedCapture position(final long position)
    {
        ring.logPosition(position);
        return this;
    }

    GeneratedCapture message(final CaptureWay way, final long peer, final long userId, final int length)
    {
        ring.beginBatch();
        final int index = ring.claim(way, peer, userId, length);
        ring.buffer().putBytes(index, buffer, 0, length);
        ring.commit();
        writer.doWork();
        return this;
    }

    GeneratedCapture message(final CaptureWay way, final byte... bytes)
    {
        buffer.putBytes(0, bytes);
        return message(way, 5, 0, bytes.length);
    }

    /** Drops messages, which are too long for the ring. */
    GeneratedCapture drop(final int messages)
    {
        for (int i = 0; i < messages; i++)
        {
            ring.captureMessage(CaptureWay.JOURNAL, new UnsafeBuffer(new byte[20_000]), 0, 20_000);
        }
        return this;
    }

    GeneratedCapture connection(final CaptureWay way, final long connectionId)
    {
        ring.captureEvent(way, connectionId, 0);
        writer.doWork();
        return this;
    }

    GeneratedCapture login(final long connectionId, final String name)
    {
        final LoginEncoder message = new LoginEncoder().wrapAndApplyHeader(buffer, 0, header).clientId(1).name(name);
        return message(CaptureWay.FROM_PLAYER, connectionId, 0, HEADER + message.encodedLength());
    }

    GeneratedCapture welcome(final long connectionId, final long userId)
    {
        final WelcomeEncoder message = new WelcomeEncoder().wrapAndApplyHeader(buffer, 0, header).userId(userId)
            .putKey(new byte[2], 0, 2);
        return message(CaptureWay.TO_PLAYER, connectionId, userId, HEADER + message.encodedLength());
    }

    GeneratedCapture input(final long connectionId, final long userId, final long instanceId)
    {
        final InputEncoder message = new InputEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).inputSeq(1).ackedOutputSeq(0).ackedStateSeq(0).eventSeq(0)
            .putPayload(new byte[]{1, 2}, 0, 2);
        return message(CaptureWay.FROM_PLAYER, connectionId, userId, HEADER + message.encodedLength());
    }

    /** A batch with a UserEnter of the name, and a SeatAccepted of a user. */
    GeneratedCapture commands(final long connectionId, final String name, final long userId)
    {
        return message(CaptureWay.TO_MASTER, 0, 0, putCommands(buffer, connectionId, name, userId));
    }

    static int putCommands(
        final MutableDirectBuffer buffer, final long connectionId, final String name, final long userId)
    {
        final UnsafeBuffer part = new UnsafeBuffer(new byte[256]);
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final UserEnterEncoder enter = new UserEnterEncoder().wrapAndApplyHeader(part, 0, header)
            .connectionId(connectionId).name(name);
        final CommandBatchEncoder batch = new CommandBatchEncoder().wrapAndApplyHeader(buffer, 0, header)
            .incarnation(3).firstCommandSeq(11).ackedEventSeq(7).nodeId(NODE);
        final CommandBatchEncoder.CommandsEncoder commands = batch.commandsCount(2);
        commands.next().putMessage(part, 0, HEADER + enter.encodedLength());
        final SeatAcceptedEncoder accepted = new SeatAcceptedEncoder().wrapAndApplyHeader(part, 0, header)
            .instanceId(44).userId(userId).eventSeq(0);
        commands.next().putMessage(part, 0, HEADER + accepted.encodedLength());
        return HEADER + batch.encodedLength();
    }

    GeneratedCapture heartbeat()
    {
        final CommandBatchEncoder batch = new CommandBatchEncoder().wrapAndApplyHeader(buffer, 0, header)
            .incarnation(3).firstCommandSeq(13).ackedEventSeq(8).nodeId(NODE);
        batch.commandsCount(0);
        return message(CaptureWay.TO_MASTER, 0, 0, HEADER + batch.encodedLength());
    }

    /** A batch with a UserEntered, and a UserRefused of the next connection. */
    GeneratedCapture events(final long connectionId, final long userId, final int gameNodeId)
    {
        final UnsafeBuffer part = new UnsafeBuffer(new byte[256]);
        final UserEnteredEncoder entered = new UserEnteredEncoder().wrapAndApplyHeader(part, 0, header)
            .connectionId(connectionId).userId(userId).gameNodeId(gameNodeId);
        final EventBatchEncoder batch = new EventBatchEncoder().wrapAndApplyHeader(buffer, 0, header)
            .incarnation(3).firstEventSeq(21).appliedCommandSeq(12).position(900).nodeId(NODE);
        final EventBatchEncoder.EventsEncoder events = batch.eventsCount(2);
        events.next().putMessage(part, 0, HEADER + entered.encodedLength());
        final UserRefusedEncoder refused = new UserRefusedEncoder().wrapAndApplyHeader(part, 0, header)
            .connectionId(connectionId + 1).code(RefusalCode.NAME_TAKEN).text("");
        events.next().putMessage(part, 0, HEADER + refused.encodedLength());
        return message(CaptureWay.FROM_MASTER, 0, 0, HEADER + batch.encodedLength());
    }

    GeneratedCapture game(final long instanceId, final long userId, final String name)
    {
        final GameBegunEncoder begun = new GameBegunEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).step(1).tick(0).gameType("arena").seatsMax((short)8);
        begun.parameterAttributesCount(0);
        begun.putParameters(buffer, 0, 0).putRandomKey(buffer, 0, 0);
        message(CaptureWay.JOURNAL, instanceId, 0, HEADER + begun.encodedLength());
        final GameJoinedEncoder joined = new GameJoinedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).step(2).tick(0).userId(userId).name(name).putJoinData(buffer, 0, 0)
            .putTicket(buffer, 0, 0);
        message(CaptureWay.JOURNAL, instanceId, userId, HEADER + joined.encodedLength());
        final GameTickedEncoder ticked = new GameTickedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .instanceId(instanceId).step(3).tick(1);
        return message(CaptureWay.JOURNAL, instanceId, 0, HEADER + ticked.encodedLength());
    }

    @Override
    public void close()
    {
        writer.onClose();
    }
}
