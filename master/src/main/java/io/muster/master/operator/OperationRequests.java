package io.muster.master.operator;

import io.muster.codecs.BeginOperationEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationEncoder;
import io.muster.codecs.DeadlineAction;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationChangedDecoder;
import io.muster.codecs.OperationKind;
import io.muster.codecs.OperationState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.TargetKind;
import io.muster.codecs.UpdateOperationEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ToIntBiFunction;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Writes the operations that operators request on a master's status page into the log, and the reports of their
 * executors. Its threads call this class.
 * <p>
 * Each method returns 200 and the operation as JSON with {@code id}, {@code state}, {@code code} and
 * {@code isCancelled}; 400 if a parameter is invalid; 503 if the leader did not reply. Then the request may be in the
 * log nevertheless, and can be repeated.
 */
public final class OperationRequests
{
    private static final Flow RECEIVED = Flow.of("master>master");
    private static final int BY_BYTES_MAX = 32;
    private static final int REASON_BYTES_MAX = 160;
    private static final int PHASE_BYTES_MAX = 128;
    private static final int PARAMETERS_BYTES_MAX = 248;

    private final LogClient log;

    /** @param log sends the requests to the leader. */
    public OperationRequests(final LogClient log)
    {
        this.log = log;
    }

    /** Requests an operation. The parameters are the fields of BeginOperation; {@code key} is its operationKey. */
    public PageReply begin(final PageRequest request)
    {
        return send(request, (parameters, message) ->
        {
            final BeginOperationEncoder begin = new BeginOperationEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .operationKey(parameters.number("key", null))
                .target(parameters.number("target", null))
                .timeoutMs(parameters.integer("timeoutMs", null))
                .kind(parameters.word("kind", OperationKind.class, null))
                .targetKind(parameters.word("targetKind", TargetKind.class, TargetKind.MASTER))
                .leaseMs(parameters.integer("leaseMs", 0))
                .executor(parameters.number("executor", 0L))
                .partOf(parameters.number("partOf", 0L))
                .spreadMs(parameters.integer("spreadMs", 0))
                .atDeadline(parameters.word("atDeadline", DeadlineAction.class, DeadlineAction.KEEP))
                .allowsJoins(parameters.word("allowsJoins", BooleanType.class, BooleanType.FALSE))
                .isKept(parameters.word("isKept", BooleanType.class, BooleanType.FALSE))
                .isForced(parameters.word("isForced", BooleanType.class, BooleanType.FALSE))
                .movesInstances(parameters.word("movesInstances", BooleanType.class, BooleanType.FALSE))
                .toNodeId(parameters.integer("toNodeId", 0));
            final byte[] by = parameters.text("by", BY_BYTES_MAX);
            final byte[] reason = parameters.text("reason", REASON_BYTES_MAX);
            final byte[] further = parameters.text("parameters", PARAMETERS_BYTES_MAX);
            return begin.putRequestedBy(by, 0, by.length).putReason(reason, 0, reason.length)
                .putParameters(further, 0, further.length).encodedLength();
        });
    }

    /** Reports the progress or the end of an operation. The parameters are the fields of UpdateOperation. */
    public PageReply update(final PageRequest request)
    {
        return send(request, (parameters, message) ->
        {
            final byte[] phase = parameters.text("phase", PHASE_BYTES_MAX);
            return new UpdateOperationEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .operationId(parameters.number("id", null))
                .executor(parameters.number("executor", null))
                .done(parameters.number("done", 0L))
                .total(parameters.number("total", 0L))
                .code(parameters.word("code", RefusalCode.class, RefusalCode.NONE))
                .state(parameters.word("state", OperationState.class, OperationState.RUNNING))
                .putPhase(phase, 0, phase.length).encodedLength();
        });
    }

    /** Cancels an operation. The parameters are {@code id} and {@code by}. */
    public PageReply cancel(final PageRequest request)
    {
        return send(request, (parameters, message) ->
        {
            final byte[] by = parameters.text("by", BY_BYTES_MAX);
            return new CancelOperationEncoder()
                .wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
                .operationId(parameters.number("id", null))
                .putRequestedBy(by, 0, by.length).encodedLength();
        });
    }

    /** @param encoder writes the message and returns its length without the header. */
    private PageReply send(
        final PageRequest request, final ToIntBiFunction<RequestParameters, ExpandableArrayBuffer> encoder)
    {
        final ExpandableArrayBuffer message = new ExpandableArrayBuffer();
        final int length;
        try
        {
            length = MessageHeaderEncoder.ENCODED_LENGTH +
                encoder.applyAsInt(new RequestParameters(request.parameters()), message);
        }
        catch (final IllegalArgumentException ex)
        {
            return PageReply.of(400, "invalid parameters: " + ex.getMessage() + "\n");
        }
        if (FRAMES.check(RECEIVED, message, 0, length) != RefusalCode.NONE)
        {
            return outOfRange();
        }
        final AtomicReference<PageReply> reply = new AtomicReference<>();
        log.send(message, length, (session, timestamp, buffer, offset, size, header) ->
            reply.compareAndSet(null, replyOf(buffer, offset, size)), () -> reply.get() != null);
        return reply.get() == null ?
            PageReply.of(503, "no reply from the leader; retry, which is harmless\n") : reply.get();
    }

    private static PageReply outOfRange()
    {
        return PageReply.of(400, "invalid parameters: a value is out of range\n");
    }

    /** Returns null for any other message. */
    private static PageReply replyOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (FRAMES.check(RECEIVED, buffer, offset, length) != RefusalCode.NONE ||
            header.wrap(buffer, offset).templateId() != OperationChangedDecoder.TEMPLATE_ID)
        {
            return null;
        }
        final OperationChangedDecoder reply = new OperationChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
        return reply.code() == RefusalCode.FRAME_MALFORMED ? outOfRange() : PageReply.of(200, "application/json",
            "{\"id\":" + reply.operationId() +
            ",\"state\":\"" + reply.state().name().toLowerCase(Locale.ROOT) +
            "\",\"code\":\"" + reply.code() +
            "\",\"isCancelled\":" + (reply.isCancelled() == BooleanType.TRUE) + "}\n");
    }
}
