package io.muster.replay.capture;

import io.muster.codecs.CaptureWay;
import io.muster.node.capture.CaptureReader;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.replay.text.MessageNames;
import io.muster.replay.text.MessagePrinter;

import java.util.List;

/**
 * Selects the messages of a capture that meet all conditions.
 *
 * @param from       lowest known log position at the time of the capture.
 * @param to         highest known log position.
 * @param user     the user whose messages are selected; null: any.
 * @param instanceId of the instance; 0: any.
 * @param nodeId     of the node that captured the message or is named in it; 0: any.
 * @param type       name of a message, or one of the words of {@link #typeNamed}; null: any.
 * @param isAll      true to include heartbeats.
 */
public record CaptureFilter(
    long from, long to, CaptureUser user, long instanceId, int nodeId, String type, boolean isAll)
{
    static final String HEARTBEAT = "heartbeat";

    private static final List<String> WORDS = List.of(HEARTBEAT, MessagePrinter.MALFORMED, MessagePrinter.UNKNOWN,
        CaptureCursor.wayName(CaptureWay.PLAYER_CAME), CaptureCursor.wayName(CaptureWay.PLAYER_WENT));

    /** @throws CodedException OPTION_INVALID if there is no such type. */
    public static String typeNamed(final String type)
    {
        return type == null || WORDS.contains(type) ? type : MessageNames.find(type).orElseThrow(() ->
            ErrorCode.OPTION_INVALID.exception("--type: the schema has no message " + type + ", and it is not one of " +
                String.join(", ", WORDS)));
    }

    /** True if the log position known at the time is in the range. */
    boolean acceptsPosition(final CaptureReader reader)
    {
        return reader.captured().position() >= from && reader.captured().position() <= to;
    }

    /** @param typeIs type of the message. */
    boolean accepts(final CaptureCursor item, final MessagePrinter message, final String typeIs)
    {
        return (takesType(typeIs) || message.contains(type)) &&
            (instanceId == 0 || isOfInstance(item.reader(), message)) &&
            (nodeId == 0 || nodeId == item.reader().nodeId() || message.namesNode(nodeId)) &&
            (user == null || user.matches(item, message));
    }

    private boolean takesType(final String typeIs)
    {
        return type == null ? isAll || !typeIs.equals(HEARTBEAT) : type.equals(typeIs);
    }

    private boolean isOfInstance(final CaptureReader reader, final MessagePrinter message)
    {
        return message.namesInstance(instanceId) ||
            reader.direction() == CaptureWay.JOURNAL && reader.captured().peer() == instanceId;
    }
}
