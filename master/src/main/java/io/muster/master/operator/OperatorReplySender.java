package io.muster.master.operator;

import io.aeron.cluster.service.ClientSession;
import io.muster.codecs.AreaDefinedEncoder;
import io.muster.codecs.BeginOperationDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CancelOperationDecoder;
import io.muster.codecs.ChangeSettingsDecoder;
import io.muster.codecs.ChangeVersionDecoder;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.KeysRevokedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OperationChangedEncoder;
import io.muster.codecs.OperationState;
import io.muster.codecs.ProbeDecoder;
import io.muster.codecs.ProbeEncoder;
import io.muster.codecs.RaiseFeatureLevelDecoder;
import io.muster.codecs.RevokeKeysDecoder;
import io.muster.codecs.SettingsChangedEncoder;
import io.muster.codecs.UpdateOperationDecoder;
import io.muster.codecs.VersionChangedEncoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.operation.OperationReply;
import io.muster.master.engine.version.Deployments;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Replies to commands of operators, through the cluster's egress. A lost reply shows as a timeout to the operator. */
public final class OperatorReplySender
{
    private static final int TRIES_MAX = 3;
    private static final int COMMAND_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + RevokeKeysDecoder.BLOCK_LENGTH;
    private static final int PROBE_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH + ProbeDecoder.BLOCK_LENGTH;
    private static final int REPLY_BYTES_MAX = MessageHeaderEncoder.ENCODED_LENGTH +
        Math.max(KeysRevokedEncoder.BLOCK_LENGTH, OperationChangedEncoder.BLOCK_LENGTH);

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RevokeKeysDecoder command = new RevokeKeysDecoder();
    private final ProbeDecoder probe = new ProbeDecoder();
    private final ProbeEncoder returnedProbe = new ProbeEncoder();
    private final MessageHeaderEncoder replyHeader = new MessageHeaderEncoder();
    private final KeysRevokedEncoder keysRevoked = new KeysRevokedEncoder();
    private final OperationChangedEncoder operationChanged = new OperationChangedEncoder();
    private final SettingsChangedEncoder settingsChanged = new SettingsChangedEncoder();
    private final AreaDefinedEncoder areaDefined = new AreaDefinedEncoder();
    private final VersionChangedEncoder versionChanged = new VersionChangedEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[REPLY_BYTES_MAX]);
    private final OperationReply operation;
    private final Deployments deployments;

    /** @param operation the engine's result of the last message about an operation. */
    public OperatorReplySender(final OperationReply operation, final Deployments deployments)
    {
        this.deployments = deployments;
        this.operation = operation;
    }

    /**
     * Replies to the messages of operators, and ignores all others.
     *
     * @param session that has sent the message, or null if it is closed.
     * @return true if the message is a RevokeKeys, a DefineArea, a ChangeVersion or a Probe.
     */
    public boolean reply(
        final ClientSession session,
        final ApplyResult outcome,
        final DirectBuffer message,
        final int offset,
        final int length)
    {
        if (length < MessageHeaderDecoder.ENCODED_LENGTH)
        {
            return false;
        }
        final int templateId = FrameSchema.templateId(message, offset);
        final int replyLength = switch (templateId)
        {
            case RevokeKeysDecoder.TEMPLATE_ID ->
                length < COMMAND_LENGTH ? 0 : encodeKeysRevoked(outcome, message, offset);
            case ProbeDecoder.TEMPLATE_ID -> length < PROBE_LENGTH ? 0 : encodeProbe(message, offset);
            case DefineAreaDecoder.TEMPLATE_ID ->
                areaDefined.wrapAndApplyHeader(buffer, 0, replyHeader).code(outcome.code()).limit();
            case ChangeVersionDecoder.TEMPLATE_ID -> versionChanged.wrapAndApplyHeader(buffer, 0, replyHeader)
                .subject(deployments.subject())
                .code(outcome == ApplyResult.VERSION_REFUSED ? deployments.code() : outcome.code()).limit();
            case ChangeSettingsDecoder.TEMPLATE_ID, RaiseFeatureLevelDecoder.TEMPLATE_ID ->
                MessageHeaderEncoder.ENCODED_LENGTH + settingsChanged.wrapAndApplyHeader(buffer, 0, replyHeader)
                    .code(outcome.code()).encodedLength();
            case BeginOperationDecoder.TEMPLATE_ID, UpdateOperationDecoder.TEMPLATE_ID,
                CancelOperationDecoder.TEMPLATE_ID -> encodeOperationChanged(outcome);
            default -> 0;
        };
        if (session != null)
        {
            send(session, replyLength);
        }
        return templateId == RevokeKeysDecoder.TEMPLATE_ID || templateId == ProbeDecoder.TEMPLATE_ID ||
            templateId == DefineAreaDecoder.TEMPLATE_ID || templateId == ChangeVersionDecoder.TEMPLATE_ID;
    }

    private void send(final ClientSession session, final int replyLength)
    {
        for (int tries = 0; replyLength > 0 && tries < TRIES_MAX && session.offer(buffer, 0, replyLength) < 0; tries++)
        {
            Thread.onSpinWait();
        }
    }

    private int encodeKeysRevoked(final ApplyResult outcome, final DirectBuffer message, final int offset)
    {
        keysRevoked.wrapAndApplyHeader(buffer, 0, replyHeader)
            .userId(command.wrapAndApplyHeader(message, offset, header).userId())
            .code(outcome.code());
        return MessageHeaderEncoder.ENCODED_LENGTH + keysRevoked.encodedLength();
    }

    /** A reply is no state of the log, so it does not depend on the feature level. */
    private int encodeProbe(final DirectBuffer message, final int offset)
    {
        returnedProbe.wrapAndApplyHeader(buffer, 0, replyHeader)
            .probeId(probe.wrapAndApplyHeader(message, offset, header).probeId());
        return PROBE_LENGTH;
    }

    private int encodeOperationChanged(final ApplyResult outcome)
    {
        operationChanged.wrapAndApplyHeader(buffer, 0, replyHeader);
        if (outcome.isRefused())
        {
            operationChanged.operationId(0).code(outcome.code()).state(OperationState.REFUSED)
                .isCancelled(BooleanType.FALSE);
            return MessageHeaderEncoder.ENCODED_LENGTH + operationChanged.encodedLength();
        }
        operationChanged.operationId(operation.operationId())
            .code(operation.code())
            .state(operation.state())
            .isCancelled(operation.isCancelled() ? BooleanType.TRUE : BooleanType.FALSE);
        return MessageHeaderEncoder.ENCODED_LENGTH + operationChanged.encodedLength();
    }
}
