package io.muster.master.operator;

import io.muster.codecs.AreaDefinedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChangeVersionDecoder;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.KeysRevokedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeKeysEncoder;
import io.muster.codecs.VersionChangedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The commands of operators on a master's status page. Sends them to the leader, and waits for its reply. The threads
 * of the page call it.
 */
public final class OperatorCommands
{
    /** Maximum length of the body of a command. */
    public static final int BODY_BYTES_MAX = 8_000;

    private static final Flow RECEIVED = Flow.of("master>master");
    private static final String ALL_USERS = "all";

    private final Semaphore permits = new Semaphore(1);
    private final LogClient log;

    public OperatorCommands(final LogClient log)
    {
        this.log = log;
    }

    /**
     * Makes the keys of a user invalid. The parameter {@code user} is its id, or {@code all}. With
     * {@code clientId=true} its clientId becomes invalid too.
     *
     * @return 200 with the code of the reply: {@code NONE} or {@code USER_UNKNOWN}; 503 if there is no reply in time.
     */
    public PageReply revokeKeys(final PageRequest request)
    {
        final String user = request.parameters().getOrDefault("user", "");
        if (!user.equals(ALL_USERS) && !user.matches("[1-9][0-9]{0,17}"))
        {
            return PageReply.of(400, "user must be the id of a user, or all\n");
        }
        final long userId = user.equals(ALL_USERS) ? 0 : Long.parseLong(user);
        final boolean isClientIdRevoked = Boolean.parseBoolean(request.parameters().get("clientId"));
        final UnsafeBuffer message =
            new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + RevokeKeysEncoder.BLOCK_LENGTH]);
        new RevokeKeysEncoder().wrapAndApplyHeader(message, 0, new MessageHeaderEncoder())
            .userId(userId).isClientIdRevoked(isClientIdRevoked ? BooleanType.TRUE : BooleanType.FALSE);
        return send(message);
    }

    /** Applies the DefineArea that is the body of a request. Replies as {@link #revokeKeys} does. */
    public PageReply defineArea(final PageRequest request)
    {
        return sendBody(request, DefineAreaDecoder.TEMPLATE_ID, "DefineArea");
    }

    /** Applies the ChangeVersion that is the body of a request. The name of a refused definition follows the code. */
    public PageReply changeVersion(final PageRequest request)
    {
        return sendBody(request, ChangeVersionDecoder.TEMPLATE_ID, "ChangeVersion");
    }

    private PageReply sendBody(final PageRequest request, final int templateId, final String name)
    {
        final UnsafeBuffer message = new UnsafeBuffer(request.body());
        return FRAMES.check(RECEIVED, message, 0, message.capacity()) == RefusalCode.NONE &&
            FrameSchema.templateId(message, 0) == templateId ?
            send(message) : PageReply.of(400, "the body must be a " + name + "\n");
    }

    private PageReply send(final DirectBuffer message)
    {
        final AtomicReference<String> reply = new AtomicReference<>();
        if (permits.tryAcquire())
        {
            try
            {
                log.send(message, message.capacity(),
                    (session, timestamp, buffer, offset, length, header) ->
                        reply.compareAndSet(null, replyOf(buffer, offset, length)),
                    () -> reply.get() != null);
            }
            finally
            {
                permits.release();
            }
        }

        return reply.get() == null ? PageReply.of(503, "no reply from the leader; retry, which is harmless\n") :
            PageReply.of(200, reply.get() + "\n");
    }

    /** Returns null for any other message. */
    private static String replyOf(final DirectBuffer buffer, final int offset, final int length)
    {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        final boolean isValid = FRAMES.check(RECEIVED, buffer, offset, length) == RefusalCode.NONE;
        return switch (isValid ? header.wrap(buffer, offset).templateId() : 0)
        {
            case KeysRevokedDecoder.TEMPLATE_ID ->
                new KeysRevokedDecoder().wrapAndApplyHeader(buffer, offset, header).code().name();
            case AreaDefinedDecoder.TEMPLATE_ID ->
                new AreaDefinedDecoder().wrapAndApplyHeader(buffer, offset, header).code().name();
            case VersionChangedDecoder.TEMPLATE_ID ->
            {
                final VersionChangedDecoder reply =
                    new VersionChangedDecoder().wrapAndApplyHeader(buffer, offset, header);
                yield reply.code() + " " + (Keyword.isKeyword(reply.subject()) ? Keyword.text(reply.subject()) : "");
            }
            default -> null;
        };
    }
}
