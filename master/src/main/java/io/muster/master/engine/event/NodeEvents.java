package io.muster.master.engine.event;

import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandsAppliedEncoder;
import io.muster.codecs.CommandsHeldEncoder;
import io.muster.codecs.CommandsWantedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeDownEncoder;
import io.muster.codecs.NodeDrainingEncoder;
import io.muster.codecs.NodeGoneEncoder;
import io.muster.codecs.NodeRegisteredEncoder;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RulesChangedEncoder;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.settings.ClusterSettings;

/** Sends events about links and nodes to any node. */
public final class NodeEvents
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final NodeRegisteredEncoder nodeRegistered = new NodeRegisteredEncoder();
    private final RulesChangedEncoder rulesChanged = new RulesChangedEncoder();
    private final CommandsAppliedEncoder commandsApplied = new CommandsAppliedEncoder();
    private final CommandsWantedEncoder commandsWanted = new CommandsWantedEncoder();
    private final CommandsHeldEncoder commandsHeld = new CommandsHeldEncoder();
    private final NodeDownEncoder nodeDown = new NodeDownEncoder();
    private final NodeUpEncoder nodeUp = new NodeUpEncoder();
    private final NodeGoneEncoder nodeGone = new NodeGoneEncoder();
    private final NodeDrainingEncoder nodeDraining = new NodeDrainingEncoder();
    private final OutboxWriter outboxes;

    public NodeEvents(final OutboxWriter outboxes)
    {
        this.outboxes = outboxes;
    }

    public void nodeRegistered(final Node node, final ClusterSettings settings)
    {
        nodeRegistered.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .leaseMs(settings.inForce().leaseMs())
            .featureLevel(settings.level().inForce())
            .isStrict(settings.isStrict() ? BooleanType.TRUE : BooleanType.FALSE);
        outboxes.send(node, HEADER_BYTES + nodeRegistered.encodedLength());
    }

    public void rulesChanged(final Node node, final ClusterSettings settings)
    {
        rulesChanged.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .featureLevel(settings.level().inForce())
            .isStrict(settings.isStrict() ? BooleanType.TRUE : BooleanType.FALSE);
        outboxes.send(node, HEADER_BYTES + rulesChanged.encodedLength());
    }

    public void commandsApplied(final Node node)
    {
        commandsApplied.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).commandSeq(node.commandSeq());
        outboxes.send(node, HEADER_BYTES + commandsApplied.encodedLength());
    }

    public void commandsWanted(final Node node)
    {
        commandsWanted.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).commandSeq(node.commandSeq() + 1);
        outboxes.send(node, HEADER_BYTES + commandsWanted.encodedLength());
    }

    public void commandsHeld(final Node node, final int retryMs)
    {
        commandsHeld.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).commandSeq(node.commandSeq() + 1)
            .retryMs(retryMs);
        outboxes.send(node, HEADER_BYTES + commandsHeld.encodedLength());
    }

    public void nodeDown(final Node node, final RefusalCode code)
    {
        nodeDown.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).code(code);
        outboxes.sendLast(node, HEADER_BYTES + nodeDown.encodedLength());
    }

    public void nodeUp(final Node receiver, final Node node)
    {
        nodeUp.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .nodeId(node.nodeId())
            .tcpPort(node.registration().role().tcpPort())
            .webSocketPort(node.registration().role().webSocketPort())
            .kind(node.kind())
            .playEndpoint(node.registration().playEndpoint())
            .playerHost(node.registration().role().playerHost())
            .webSocketUrl(node.registration().role().webSocketUrl());
        outboxes.send(receiver, HEADER_BYTES + nodeUp.encodedLength());
    }

    public void nodeGone(final Node receiver, final Node node)
    {
        nodeGone.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).nodeId(node.nodeId());
        outboxes.send(receiver, HEADER_BYTES + nodeGone.encodedLength());
    }

    /**
     * Notifies a node that one is being drained, or not any more.
     *
     * @param node    that is drained; it may be the receiver.
     * @param targets session nodes that can take its players; empty for other receivers.
     */
    public void nodeDraining(final Node receiver, final Node node, final int spreadMs, final DrainTargets targets)
    {
        final NodeDrainingEncoder.TargetsEncoder group =
            nodeDraining.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .nodeId(node.nodeId())
                .spreadMs(spreadMs)
                .isDraining(node.isDraining() ? BooleanType.TRUE : BooleanType.FALSE)
                .movesInstances(node.movesInstances() ? BooleanType.TRUE : BooleanType.FALSE)
                .targetsCount(targets.count());
        for (int i = 0; i < targets.count(); i++)
        {
            group.next().nodeId(targets.nodeId(i)).room(targets.room(i));
        }
        outboxes.send(receiver, HEADER_BYTES + nodeDraining.encodedLength());
    }
}
