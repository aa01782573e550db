package io.muster.failover.simulation.model;

import io.muster.codecs.CommandBatchDecoder;
import io.muster.codecs.CommandsAppliedEncoder;
import io.muster.codecs.CommandsWantedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.PrimarySilentDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.failover.simulation.event.EventFields;
import io.muster.master.engine.command.ApplyResult;
import org.agrona.DirectBuffer;

/** Applies command batches of nodes to the model. */
final class ModelBatches
{
    private static final long FORGET_MS = 60_000;

    private final MasterModel model;
    private final ModelNodes nodes;
    private final ModelUsers users;
    private final ModelCommands commands;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandBatchDecoder batch = new CommandBatchDecoder();
    private final RegisterNodeDecoder registerNode = new RegisterNodeDecoder();
    /** True if the batch that was checked last registers an incarnation. */
    private boolean isNew;

    ModelBatches(final MasterModel model, final ModelNodes nodes, final ModelUsers users)
    {
        this.model = model;
        this.nodes = nodes;
        this.users = users;
        commands = new ModelCommands(model, nodes, users);
    }

    RefusalCode refusalOf(final DirectBuffer payload)
    {
        batch.wrapAndApplyHeader(payload, 0, header);
        final ModelNode node = model.nodes.get(batch.nodeId());
        isNew = node == null || isLater(node);
        if (isNew)
        {
            return registration() < 0 ? RefusalCode.NODE_UNKNOWN :
                isTooOld(payload) ? RefusalCode.BUILD_TOO_OLD :
                node != null && isInUse(node, payload) ? RefusalCode.NODE_ID_IN_USE : RefusalCode.NONE;
        }
        return batch.incarnation() < node.incarnation ? RefusalCode.INCARNATION_STALE :
            node.isUp ? RefusalCode.NONE : RefusalCode.NODE_UNKNOWN;
    }

    /** A node that has been down for a minute is forgotten, and a lower incarnation may register. */
    private boolean isLater(final ModelNode node)
    {
        return batch.incarnation() > node.incarnation || batch.incarnation() < node.incarnation && !node.isUp &&
            model.nowMs - node.lastContactMs >= FORGET_MS;
    }

    private boolean isTooOld(final DirectBuffer payload)
    {
        return registerNode.wrapAndApplyHeader(payload, registration(), header).featureLevel() < model.featureLevel;
    }

    /** True if the node is running at another endpoint. */
    private boolean isInUse(final ModelNode node, final DirectBuffer payload)
    {
        registerNode.wrapAndApplyHeader(payload, registration(), header);
        registerNode.gameTypes().forEach((game) -> {});
        return node.isUp && model.nowMs - node.lastContactMs < model.settings.leaseMs() / 2 &&
            !node.eventEndpoint.equals(registerNode.eventEndpoint());
    }

    /** Returns the offset of the registration with which the batch begins, or -1. */
    private int registration()
    {
        final CommandBatchDecoder.CommandsDecoder group = batch.sbeRewind().commands();
        if (batch.firstCommandSeq() != 1 || !group.hasNext())
        {
            return -1;
        }
        group.next();
        final int at = batch.limit() + CommandBatchDecoder.CommandsDecoder.messageHeaderLength();
        return header.wrap(batch.buffer(), at).templateId() == RegisterNodeDecoder.TEMPLATE_ID ? at : -1;
    }

    /** Makes the keys of a user invalid, and closes its connection. */
    void revokeKeys(final ModelUser user)
    {
        users.revokeKeys(user);
        nodes.finish();
    }

    /** Declares the nodes down whose outboxes are full after a message of an operator. */
    void finishEntry()
    {
        nodes.finish();
    }

    /** Applies a batch that is not refused. */
    ApplyResult apply(final DirectBuffer payload)
    {
        batch.wrapAndApplyHeader(payload, 0, header);
        ModelNode node = model.nodes.get(batch.nodeId());
        if (isNew)
        {
            node = nodes.register(batch.nodeId(), batch.incarnation(),
                registerNode.wrapAndApplyHeader(payload, registration(), header));
        }
        node.lastContactMs = model.nowMs;
        node.acknowledge(batch.ackedEventSeq());

        final CommandBatchDecoder.CommandsDecoder group = batch.sbeRewind().commands();
        final int count = group.count();
        final long nextSeq = node.commandSeq + 1;
        if (batch.firstCommandSeq() > nextSeq)
        {
            refuseGap(node);
            return ApplyResult.GAP;
        }
        if (batch.firstCommandSeq() + count <= nextSeq)
        {
            return count == 0 ? ApplyResult.APPLIED : ApplyResult.DUPLICATE;
        }
        applyFrom(nextSeq, node, group);
        return ApplyResult.APPLIED;
    }

    private void refuseGap(final ModelNode node)
    {
        if (!node.isGapReported)
        {
            node.isGapReported = true;
            model.events.send(node, EventFields.of(CommandsWantedEncoder.TEMPLATE_ID, node.commandSeq + 1));
            nodes.finish();
        }
    }

    private void applyFrom(
        final long nextSeq, final ModelNode node, final CommandBatchDecoder.CommandsDecoder group)
    {
        final long previousSeq = node.lastSeq();
        final long firstSeq = batch.firstCommandSeq();
        node.isGapReported = model.foreign.heldSeq < firstSeq + group.count();
        node.commandSeq = Math.min(model.foreign.heldSeq, firstSeq + group.count()) - 1;
        for (long seq = firstSeq; seq <= node.commandSeq && node.isUp; seq++)
        {
            group.next();
            final int at = batch.limit() + CommandBatchDecoder.CommandsDecoder.messageHeaderLength();
            group.skipMessage();
            if (seq >= nextSeq)
            {
                model.commands++;
                commands.apply(node, batch.buffer(), at);
                if (FrameSchema.templateId(batch.buffer(), at) == PrimarySilentDecoder.TEMPLATE_ID)
                {
                    nodes.onPrimarySilent();
                }
                nodes.finish();
            }
        }
        if (node.isGapReported)
        {
            nodes.finish();
        }
        else if (node.isUp && node.lastSeq() == previousSeq)
        {
            model.events.send(node, EventFields.of(CommandsAppliedEncoder.TEMPLATE_ID, node.commandSeq));
            nodes.finish();
        }
    }
}
