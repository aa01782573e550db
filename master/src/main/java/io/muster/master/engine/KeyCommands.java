package io.muster.master.engine;

import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeKeysDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.command.StateMachine;
import org.agrona.DirectBuffer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Applies RevokeKeys, which an operator sends outside of any link. */
final class KeyCommands
{
    private static final Flow RECEIVED = Flow.of("master>master");
    private static final long ALL_USERS = 0;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RevokeKeysDecoder command = new RevokeKeysDecoder();
    private final StateMachine stateMachine;

    KeyCommands(final StateMachine stateMachine)
    {
        this.stateMachine = stateMachine;
    }

    /** True if the message is a valid RevokeKeys. The other methods require one. */
    boolean isFor(final DirectBuffer buffer, final int offset, final int length)
    {
        return length >= MessageHeaderDecoder.ENCODED_LENGTH &&
            FrameSchema.templateId(buffer, offset) == RevokeKeysDecoder.TEMPLATE_ID &&
            FRAMES.check(RECEIVED, buffer, offset, length) == RefusalCode.NONE;
    }

    /** Returns USER_UNKNOWN, or NONE: then {@link #apply} must follow. */
    RefusalCode refusalOf(final DirectBuffer buffer, final int offset)
    {
        command.wrapAndApplyHeader(buffer, offset, header);
        return command.userId() == ALL_USERS || stateMachine.hasUser(command.userId()) ?
            RefusalCode.NONE : RefusalCode.USER_UNKNOWN;
    }

    /** Applies the RevokeKeys that was checked last. */
    void apply()
    {
        if (command.userId() == ALL_USERS)
        {
            stateMachine.revokeAllKeys();
        }
        else
        {
            stateMachine.revokeKeys(command.userId(), command.isClientIdRevokedRaw() == BooleanType.TRUE.value());
        }
    }
}
