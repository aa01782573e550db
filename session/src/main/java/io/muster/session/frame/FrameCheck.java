package io.muster.session.frame;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.Set;

import static io.muster.codecs.RefusalCode.FRAME_MALFORMED;
import static io.muster.codecs.RefusalCode.LIMIT_OUT_OF_RANGE;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Checks that a frame is exactly one message that a player may send, and that its numbers are in range. Of messages for
 * the master, a replica or a world node only the format and the number are checked; the receiver checks the rest.
 * <p>
 * Each instance belongs to one thread. Allocates nothing and never throws.
 */
public final class FrameCheck
{
    /** Maximum number of instances in the result of a search. */
    public static final int FIND_INSTANCES_MAX = 100;

    /** The schema of release 0.5. */
    private static final int VERSION_MIN = 7;
    private static final Flow RECEIVED = Flow.of("player>session,master,replica,world");
    /** Compared by name, since only the master decodes these messages. */
    private static final Set<String> CREATES = Set.of("Create", "CreateRoom");
    private static final int NUMBER_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final LoginDecoder login = new LoginDecoder();
    private final LoginAccountDecoder loginAccount = new LoginAccountDecoder();
    private final ResumeDecoder resume = new ResumeDecoder();
    private final FindDecoder find = new FindDecoder();
    private final WatchRoomsDecoder watchRooms = new WatchRoomsDecoder();
    private final InputDecoder input = new InputDecoder();
    private final OutputAckDecoder outputAck = new OutputAckDecoder();

    private FrameKind kind;
    private int templateId;
    private long number;

    /** True if a frame has a header of Muster's schema, in a version that is not served any more. */
    public static boolean isOutdated(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= MessageHeaderDecoder.ENCODED_LENGTH &&
            fieldOf(buffer, offset + MessageHeaderDecoder.schemaIdEncodingOffset()) == MessageHeaderDecoder.SCHEMA_ID &&
            fieldOf(buffer, offset + MessageHeaderDecoder.versionEncodingOffset()) < VERSION_MIN;
    }

    private static int fieldOf(final DirectBuffer buffer, final int index)
    {
        return Short.toUnsignedInt(buffer.getShort(index, ByteOrder.LITTLE_ENDIAN));
    }

    /**
     * Checks a frame of a player.
     *
     * @return {@link RefusalCode#NONE} if it is valid; {@link #kind} is known then.
     */
    public RefusalCode check(final DirectBuffer buffer, final int offset, final int length)
    {
        kind = null;
        number = 0;
        final RefusalCode code = FRAMES.check(RECEIVED, buffer, offset, length);
        if (code != NONE && (code == RefusalCode.SCHEMA_FOREIGN || code == RefusalCode.TEMPLATE_UNKNOWN ||
            length < NUMBER_OFFSET + Long.BYTES))
        {
            return code;
        }
        templateId = FrameSchema.templateId(buffer, offset);
        kind = FrameKind.of(templateId);
        if (kind == null)
        {
            return RefusalCode.TEMPLATE_UNKNOWN;
        }
        if (kind.isNumbered() || templateId == LoginAccountDecoder.TEMPLATE_ID)
        {
            number = buffer.getLong(offset + NUMBER_OFFSET, ByteOrder.LITTLE_ENDIAN);
        }
        return code == NONE ? checkFields(buffer, offset) : code;
    }

    /** Returns the kind of the last message, which determines its rate limit; null if it is unknown. */
    public FrameKind kind()
    {
        return kind;
    }

    /** True if the last message may create an instance. Call this only after a valid message. */
    public boolean isCreate()
    {
        return kind == FrameKind.REQUEST && CREATES.contains(FRAMES.nameOf(templateId));
    }

    /** Returns the number of the last request, for its refusal; 0 if it was not a request. */
    public long requestSeq()
    {
        return kind == FrameKind.REQUEST ? number : 0;
    }

    /** Returns the number of the last query, for its refusal; 0 if it was not a query. */
    public long queryId()
    {
        return kind == FrameKind.QUERY ? number : 0;
    }

    /** Returns the number of the last call or login to an account, for its refusal; 0 for other messages. */
    public long callId()
    {
        return kind == FrameKind.CALL || kind == FrameKind.LOGIN ? number : 0;
    }

    private RefusalCode checkFields(final DirectBuffer buffer, final int offset)
    {
        return switch (templateId)
        {
            case LoginDecoder.TEMPLATE_ID -> check(login.wrapAndApplyHeader(buffer, offset, header));
            case LoginAccountDecoder.TEMPLATE_ID -> check(loginAccount.wrapAndApplyHeader(buffer, offset, header));
            case ResumeDecoder.TEMPLATE_ID -> check(resume.wrapAndApplyHeader(buffer, offset, header));
            case FindDecoder.TEMPLATE_ID -> check(find.wrapAndApplyHeader(buffer, offset, header));
            case WatchRoomsDecoder.TEMPLATE_ID -> check(watchRooms.wrapAndApplyHeader(buffer, offset, header));
            case InputDecoder.TEMPLATE_ID -> check(input.wrapAndApplyHeader(buffer, offset, header));
            case OutputAckDecoder.TEMPLATE_ID -> check(outputAck.wrapAndApplyHeader(buffer, offset, header));
            default -> malformedUnless(!kind.isNumbered() || number > 0);
        };
    }

    private static RefusalCode check(final LoginDecoder message)
    {
        final long clientId = message.clientId();
        return malformedUnless(clientId != 0 && clientId != LoginDecoder.clientIdNullValue());
    }

    private static RefusalCode check(final LoginAccountDecoder message)
    {
        final boolean isKnownKind =
            message.kindRaw() >= CredentialKind.DEVICE.value() && message.kindRaw() <= CredentialKind.TOKEN.value();
        return isKnownKind ? malformedUnless(message.callId() > 0) : RefusalCode.CREDENTIAL_MALFORMED;
    }

    private static RefusalCode check(final ResumeDecoder message)
    {
        return malformedUnless(message.eventSeq() >= 0);
    }

    private static RefusalCode check(final FindDecoder message)
    {
        if (message.queryId() <= 0)
        {
            return FRAME_MALFORMED;
        }
        final int instancesMax = message.instancesMax();
        if (instancesMax < 1 || instancesMax > FIND_INSTANCES_MAX)
        {
            return LIMIT_OUT_OF_RANGE;
        }
        final FindDecoder.ConditionsDecoder conditions = message.conditions();
        boolean isWellFormed = true;
        while (conditions.hasNext())
        {
            isWellFormed &= isTest(conditions.next().testRaw());
        }
        return malformedUnless(isWellFormed);
    }

    private static RefusalCode check(final WatchRoomsDecoder message)
    {
        if (message.roomsMax() < 1 || message.roomsMax() > FIND_INSTANCES_MAX)
        {
            return LIMIT_OUT_OF_RANGE;
        }

        final WatchRoomsDecoder.ConditionsDecoder conditions = message.conditions();
        boolean isWellFormed = message.queryId() > 0;
        while (conditions.hasNext())
        {
            isWellFormed &= isTest(conditions.next().testRaw());
        }

        return malformedUnless(isWellFormed);
    }

    private static boolean isTest(final int test)
    {
        return test >= ConditionTest.EQUAL.value() && test <= ConditionTest.TAGGED.value();
    }

    private static RefusalCode check(final InputDecoder message)
    {
        return malformedUnless(message.instanceId() > 0 && message.inputSeq() > 0 && message.ackedOutputSeq() >= 0);
    }

    private static RefusalCode check(final OutputAckDecoder message)
    {
        return malformedUnless(message.instanceId() > 0 && message.outputSeq() >= 0);
    }

    private static RefusalCode malformedUnless(final boolean inRange)
    {
        return inRange ? NONE : FRAME_MALFORMED;
    }
}
