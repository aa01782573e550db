package io.muster.master.engine;

import io.muster.codecs.Capability;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.command.NodeCommands;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.Registration;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.NodeEvents;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.role.NodeRoles;
import io.muster.master.engine.role.UnusedGameTypes;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.suspension.Suspensions;
import org.agrona.DirectBuffer;

/** The master's end of all links. It applies each command of each node once and in order, and acknowledges it. */
final class LinkReceiver
{
    private final CommandBatchReader batch = new CommandBatchReader();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final RegisterNodeDecoder registerNode = new RegisterNodeDecoder();
    private final FeatureLevel level;
    private final NodeDirectory nodes;
    private final UnusedGameTypes unusedGameTypes;
    private final Incarnations incarnations;
    private final CommandDispatcher commands;
    private final FeedAdmission admission;
    private final Suspensions suspensions;
    private final NodeRoles roles;
    private final NodeCommands nodeCommands;
    private final NodeEvents nodeEvents;
    private final OutboxWriter outboxes;

    /** The registration in the current batch, or null. */
    private Registration registration;
    /** A counter for the status page; not replicated. */
    private long commandsApplied;

    LinkReceiver(
        final Directories directories,
        final Incarnations incarnations,
        final Suspensions suspensions,
        final NodeRoles roles,
        final CommandDispatcher commands,
        final FeedAdmission admission,
        final NodeCommands nodeCommands,
        final Events events)
    {
        level = directories.settings().level();
        nodes = directories.nodes();
        unusedGameTypes = new UnusedGameTypes(directories);
        this.incarnations = incarnations;
        this.suspensions = suspensions;
        this.roles = roles;
        this.commands = commands;
        this.admission = admission;
        this.nodeCommands = nodeCommands;
        nodeEvents = events.nodes();
        outboxes = events.outboxes();
    }

    /**
     * Checks a batch without changing anything.
     *
     * @return the reason for a refusal, or {@link ApplyResult#APPLIED}: then {@link #apply} must follow.
     */
    ApplyResult refusalOf(final DirectBuffer buffer, final int offset, final int length)
    {
        registration = null;
        if (!batch.wrap(buffer, offset, length))
        {
            return ApplyResult.MALFORMED;
        }
        final Node node = nodes.byId(batch.nodeId());
        if (node == null || incarnations.isLater(batch.incarnation(), node))
        {
            return refusalOfNew(node);
        }
        if (batch.incarnation() < node.incarnation())
        {
            return ApplyResult.INCARNATION_STALE;
        }
        if (node.isUp() && level.has(Capability.ONE_BEHAVIOUR) && !level.isSupportedBy(node.featureLevel()))
        {
            return ApplyResult.BUILD_TOO_OLD;
        }
        return node.isUp() ? refusalOf(node.kind(), node.outbox().lastSeq()) : ApplyResult.NODE_UNKNOWN;
    }

    private ApplyResult refusalOfNew(final Node earlier)
    {
        if (!batch.isRegistering())
        {
            return ApplyResult.NODE_UNKNOWN;
        }
        if (!incarnations.isPossible(batch.incarnation()))
        {
            return ApplyResult.REGISTRATION_MALFORMED;
        }
        if (earlier == null && nodes.isFull())
        {
            return ApplyResult.NODES_FULL;
        }

        batch.rewind();
        batch.next();
        registration = nodeCommands.registrationOf(
            registerNode.wrapAndApplyHeader(batch.buffer(), batch.offset(), header));
        if (registration == null)
        {
            return ApplyResult.REGISTRATION_MALFORMED;
        }
        if (earlier != null && incarnations.isInUse(earlier, registration))
        {
            return ApplyResult.NODE_ID_IN_USE;
        }
        if (!nodeCommands.isBuildSupported())
        {
            return ApplyResult.BUILD_TOO_OLD;
        }
        return unusedGameTypes.isRoomFor(registration.role().games()) ?
            refusalOf(registration.role().kind(), 0) : ApplyResult.GAME_TYPES_FULL;
    }

    private ApplyResult refusalOf(final NodeKind kind, final long lastEventSeq)
    {
        return batch.mayBeSentBy(roles.of(kind).commands()) && batch.ackedEventSeq() <= lastEventSeq ?
            ApplyResult.APPLIED : ApplyResult.MALFORMED;
    }

    /** Applies the batch that was checked last. */
    ApplyResult apply(final long nowMs)
    {
        Node node = nodes.byId(batch.nodeId());
        if (registration != null)
        {
            unusedGameTypes.makeRoomFor(registration.role().games());
            node = nodeCommands.register(node, batch.nodeId(), batch.incarnation(), registration);
        }
        node.setLastContact(nowMs);
        node.acknowledge(batch.ackedEventSeq());

        final long nextSeq = node.commandSeq() + 1;
        if (batch.firstCommandSeq() > nextSeq)
        {
            return refuseGap(node);
        }
        if (batch.lastCommandSeq() < nextSeq)
        {
            return batch.count() == 0 ? ApplyResult.APPLIED : ApplyResult.DUPLICATE;
        }
        outboxes.beginBatch();
        applyFrom(nextSeq, node);
        outboxes.endBatch();
        return ApplyResult.APPLIED;
    }

    long commandsApplied()
    {
        return commandsApplied;
    }

    private ApplyResult refuseGap(final Node node)
    {
        if (!node.isGapReported())
        {
            node.setGapReported();
            nodeEvents.commandsWanted(node);
            nodeCommands.declareOverflowedDown();
        }
        return ApplyResult.GAP;
    }

    /**
     * Applies the new commands of a batch. A batch is one log entry, so each of its events acknowledges all of its
     * commands. If the node goes down on the way, the rest of the batch is dropped with the node's other state.
     */
    private void applyFrom(final long nextSeq, final Node node)
    {
        final long lastEventSeq = node.outbox().lastSeq();
        final boolean isReturning = suspensions.holdsCommands(node);
        final long lastSeq = isReturning ? node.commandSeq() : admission.lastAdmitted(node, batch);
        node.setCommandSeq(lastSeq);

        batch.rewind();
        for (long seq = batch.firstCommandSeq(); seq <= lastSeq && node.isUp(); seq++)
        {
            batch.next();
            if (seq >= nextSeq)
            {
                commandsApplied++;
                commands.apply(node, batch.buffer(), batch.offset());
                nodeCommands.declareOverflowedDown();
            }
        }

        if (node.isUp() && lastSeq < batch.lastCommandSeq())
        {
            node.setGapReported();
            nodeEvents.commandsHeld(node, isReturning ? Suspensions.RETRY_MS : admission.retryMs());
            nodeCommands.declareOverflowedDown();
        }
        else if (node.isUp() && node.outbox().lastSeq() == lastEventSeq)
        {
            nodeEvents.commandsApplied(node);
            nodeCommands.declareOverflowedDown();
        }
    }
}
