package io.muster.session.frame;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputEncoder;
import io.muster.codecs.StateEncoder;
import io.muster.codecs.WelcomeEncoder;
import io.muster.codecs.frame.MessageTrimmer;
import io.muster.node.capture.CaptureRing;
import io.muster.node.capture.SharedFrames;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.nio.ByteOrder;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Captures the frames of connections as they are on the socket. The {@code Welcome} of a connection shows its user.
 * Owned by one event loop's thread.
 * <p>
 * Credentials never reach the capture, nor do keys, which would resume the user of an account. They are blanked in
 * accepted and in sent frames, and of a refused frame only the header is captured. A player's frame of a later version
 * loses the parts that this version does not know, since any of them could be a credential.
 */
public final class FrameCapture
{
    /** Every message that logs in is shorter. */
    private static final int LOGIN_BYTES_MAX = 256;
    private static final int HEADER_BYTES = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int VERSION = MessageHeaderDecoder.SCHEMA_VERSION;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final MessageTrimmer trimmer = MessageTrimmer.withoutCredentials(FRAMES, VERSION);
    private final ExpandableArrayBuffer trimmed = new ExpandableArrayBuffer(1024);
    private final CaptureRing capture;
    private final SharedFrames shared;
    private int received;

    public FrameCapture(final CaptureRing capture)
    {
        this.capture = capture;
        shared = new SharedFrames(capture);
    }

    /** Starts a batch of frames with the same time. */
    public void beginBatch()
    {
        shared.flush();
        capture.beginBatch();
    }

    /** Captures the outputs and states that wait for further frames with the same payload. */
    public void flush()
    {
        shared.flush();
    }

    /** A connection is open. */
    public void onConnected(final long connectionId)
    {
        shared.flush();
        capture.captureEvent(CaptureWay.PLAYER_CAME, connectionId, 0);
    }

    /** A connection is gone. */
    public void onDisconnected(final long connectionId, final long userId)
    {
        shared.flush();
        capture.captureEvent(CaptureWay.PLAYER_WENT, connectionId, userId);
    }

    /**
     * Captures a frame that is forwarded next. {@link #onAccepted} must follow; otherwise the frame is discarded. Of a
     * long frame only the header is captured unless the user is known, since such frames are refused.
     */
    public void onReceived(
        final long connectionId, final long userId, final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.hasCredential(header.wrap(buffer, offset).templateId()) || header.version() > VERSION)
        {
            claimReceived(connectionId, userId, trimmed, 0, trim(buffer, offset, length));
        }
        else
        {
            claimReceived(connectionId, userId, buffer, offset, length);
        }
    }

    private void claimReceived(
        final long connectionId, final long userId, final DirectBuffer buffer, final int offset, final int length)
    {
        final int captured = userId == 0 && length > LOGIN_BYTES_MAX ? HEADER_BYTES : length;
        received = claim(CaptureWay.FROM_PLAYER, connectionId, userId, captured);
        if (received > 0)
        {
            capture.buffer().putBytes(received, buffer, offset, captured);
        }
    }

    /** The frame of the last {@link #onReceived} was accepted. */
    public void onAccepted()
    {
        if (received > 0)
        {
            capture.commit();
        }
    }

    /** Captures the header of a refused frame. A flood of refused bodies would replace the record of other players. */
    public void onRefused(
        final long connectionId, final long userId, final DirectBuffer buffer, final int offset, final int length)
    {
        final int captured = Math.min(length, HEADER_BYTES);
        copy(claim(CaptureWay.FROM_PLAYER, connectionId, userId, captured), buffer, offset, captured);
    }

    /**
     * Captures a sent frame.
     *
     * @param userId of the connection, or 0 if unknown.
     * @return the user id of the connection from now on.
     */
    public long onSent(
        final long connectionId, final long userId, final DirectBuffer buffer, final int offset, final int length)
    {
        final int templateId = header.wrap(buffer, offset).templateId();
        if ((templateId == OutputEncoder.TEMPLATE_ID || templateId == StateEncoder.TEMPLATE_ID) && shared.add(
            connectionId, userId, buffer, offset, length, HEADER_BYTES + header.blockLength()))
        {
            return userId;
        }

        final boolean isWelcome = templateId == WelcomeEncoder.TEMPLATE_ID;
        final int userIdOffset = offset + MessageHeaderDecoder.ENCODED_LENGTH + WelcomeEncoder.userIdEncodingOffset();
        final long nowUserId = isWelcome ? buffer.getLong(userIdOffset, ByteOrder.LITTLE_ENDIAN) : userId;
        final boolean hasCredential = FRAMES.hasCredential(templateId);
        final int captured = hasCredential ? trim(buffer, offset, length) : length;
        copy(claim(CaptureWay.TO_PLAYER, connectionId, nowUserId, captured),
            hasCredential ? trimmed : buffer, hasCredential ? 0 : offset, captured);
        return nowUserId;
    }

    /** Copies a frame without its credentials to {@link #trimmed}, and returns the length of the copy. */
    private int trim(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FRAMES.isWhole(buffer, offset, length))
        {
            return trimmer.trim(buffer, offset, length, trimmed, 0);
        }
        trimmed.putBytes(0, buffer, offset, HEADER_BYTES);
        return HEADER_BYTES;
    }

    private int claim(final CaptureWay way, final long connectionId, final long userId, final int length)
    {
        shared.flush();
        return capture.claim(way, connectionId, userId, length);
    }

    private void copy(final int index, final DirectBuffer buffer, final int offset, final int length)
    {
        if (index > 0)
        {
            capture.buffer().putBytes(index, buffer, offset, length);
            capture.commit();
        }
    }
}
