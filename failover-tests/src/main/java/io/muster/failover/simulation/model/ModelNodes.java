package io.muster.failover.simulation.model;

import io.muster.codecs.GameTypes;
import io.muster.codecs.NodeDownEncoder;
import io.muster.codecs.NodeGoneEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeRegisteredEncoder;
import io.muster.codecs.NodeUpEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RegisterNodeDecoder;
import io.muster.codecs.SeatReason;
import io.muster.failover.simulation.event.EventFields;

import java.util.ArrayList;
import java.util.List;

/** Registers nodes in the model, and declares them down. */
final class ModelNodes
{
    private final MasterModel model;
    private final ModelUsers users;
    private final ModelDrains drains;

    ModelNodes(final MasterModel model, final ModelUsers users, final ModelDrains drains)
    {
        this.drains = drains;
        this.model = model;
        this.users = users;
    }

    ModelNode register(final int nodeId, final long incarnation, final RegisterNodeDecoder command)
    {
        final ModelNode node = model.nodes.computeIfAbsent(nodeId, ModelNode::new);
        final long saved = command.savedIncarnation();
        final boolean isResuming = saved > 0 && (saved == node.incarnation || saved == node.savedIncarnation);
        if (node.isUp)
        {
            markDown(node, isResuming);
        }
        node.savedIncarnation = isResuming ? saved : 0;
        drains.onRegister(node, incarnation);
        node.kind = command.kind();
        node.featureLevel = command.featureLevel();
        node.capacity = command.capacity();
        node.tcpPort = command.tcpPort();
        node.games.clear();
        for (final RegisterNodeDecoder.GameTypesDecoder game : command.gameTypes())
        {
            final int at = command.limit() - RegisterNodeDecoder.GameTypesDecoder.sbeBlockLength();
            node.games.put(GameTypes.head(command.buffer(), at),
                new ModelNode.GameTypeLimits(game.seatsMin(), game.seatsMax()));
        }
        node.eventEndpoint = command.eventEndpoint();
        node.addresses = List.of(command.playEndpoint(), command.playerHost(), command.webSocketUrl());
        node.addressBytes = node.addresses.stream().mapToInt((address) -> Short.BYTES + address.length()).sum();
        node.begin(incarnation, model.nowMs);
        return node;
    }

    void announce(final ModelNode node)
    {
        model.events.send(node, EventFields.of(NodeRegisteredEncoder.TEMPLATE_ID, model.settings.leaseMs()));
        for (final ModelNode other : model.nodes.values())
        {
            if (other.isUp && other != node)
            {
                sendNodeUp(node, other);
                sendNodeUp(other, node);
            }
        }
        drains.onRegistered(node, model.timestampMs);
        if (node.kind == NodeKind.SESSION && sessionNodesUp() == 1)
        {
            model.detached.forEach((user) -> user.detachedMs = model.nowMs);
        }
        if (node.savedIncarnation != 0)
        {
            stop(node);
        }
    }

    long sessionNodesUp()
    {
        return model.nodes.values().stream().filter((node) -> node.isUp && node.kind == NodeKind.SESSION).count();
    }

    /** Suspends a game node that saves or resumes its games. */
    void stop(final ModelNode node)
    {
        node.suspectedMs = Long.MAX_VALUE;
        node.isSuspended = true;
        new ArrayList<>(node.instances.values()).forEach(users::withdrawOffers);
    }

    /** The instances that run get a takeover by their own node. */
    void resume(final ModelNode node)
    {
        if (node.savedIncarnation == 0)
        {
            return;
        }
        node.savedIncarnation = 0;
        node.suspectedMs = 0;
        node.isSuspended = false;
        new ArrayList<>(node.instances.values()).forEach(this::lose);
    }

    /** Closes an instance whose node lacks it, unless a takeover follows. */
    void lose(final ModelInstance instance)
    {
        model.foreign.catchUp();
        if (model.foreign.takeovers.stream().anyMatch((takeover) -> takeover.instanceId() == instance.id))
        {
            followTakeover();
        }
        else if (model.followed == null)
        {
            users.close(instance, SeatReason.GAME_NODE_LOST, RefusalCode.GAME_NODE_LOST);
        }
    }

    private void sendNodeUp(final ModelNode receiver, final ModelNode node)
    {
        if (receiver.isNotifiedOf(node))
        {
            model.events.send(receiver, EventFields.of(
                NodeUpEncoder.TEMPLATE_ID, node.id, node.kind.value(), node.tcpPort, node.addresses.hashCode()),
                node.addressBytes);
        }
    }

    void declareDown(final ModelNode node, final RefusalCode code)
    {
        model.foreign.catchUpBeforeDown(node.id);
        markDown(node, false);
        model.events.sendLast(node, EventFields.of(NodeDownEncoder.TEMPLATE_ID, code.value()));
    }

    private void markDown(final ModelNode node, final boolean keepsInstances)
    {
        node.isUp = false;
        node.isSuspended = false;
        node.hasStore = false;
        node.lastContactMs = model.nowMs;
        new ArrayList<>(node.carried).forEach(users::detach);
        node.savedIncarnation = 0;
        node.suspectedMs = node.isStopped() ? 0 : node.suspectedMs;
        if (!keepsInstances)
        {
            new ArrayList<>(node.instances.values()).forEach(this::lose);
        }
        for (final ModelNode other : model.nodes.values())
        {
            if (node.kind == NodeKind.GAME && other.kind == NodeKind.GAME)
            {
                model.events.send(other, EventFields.of(NodeGoneEncoder.TEMPLATE_ID, node.id));
            }
        }
        for (final ModelNode other : model.nodes.values())
        {
            if (other.isUp && other.isNotifiedOf(node))
            {
                model.events.send(other, EventFields.of(NodeGoneEncoder.TEMPLATE_ID, node.id));
            }
        }
    }

    /** Ends a command or an entry: adds its last foreign messages, and declares nodes with full outboxes down. */
    void finish()
    {
        followTakeovers();
        declareOverflowedDown();
    }

    void followTakeovers()
    {
        model.foreign.catchUp();
        while (!model.foreign.takeovers.isEmpty())
        {
            followTakeover();
            model.foreign.catchUp();
        }
    }

    /** Suspends the former primary's node, if the command has led to takeovers. */
    void onPrimarySilent()
    {
        model.foreign.catchUp();
        if (!model.foreign.takeovers.isEmpty())
        {
            final ModelNode silent = model.instances.get(model.foreign.takeovers.element().instanceId()).node;
            followTakeovers();
            silent.suspectedMs = silent.isStopped() ? silent.suspectedMs : model.nowMs;
            silent.isSuspended = true;
            new ArrayList<>(silent.instances.values()).forEach(users::withdrawOffers);
        }
    }

    /** The model has no standbys. It learns of a takeover, and predicts what follows for the users. */
    private void followTakeover()
    {
        final ForeignMessages.Takeover takeover = model.foreign.takeovers.remove();
        final ModelInstance instance = model.instances.get(takeover.instanceId());
        instance.node.instances.remove(instance.id);
        instance.isDurable &= instance.node.id == takeover.nodeId();
        instance.node = model.nodes.get(takeover.nodeId());
        instance.node.instances.put(instance.id, instance);
        model.transfers.onTakenOver(instance);
        users.withdrawOffers(instance);
    }

    void declareOverflowedDown()
    {
        while (model.events.takeOverflow())
        {
            for (final ModelNode node : model.nodes.values())
            {
                if (node.isUp && node.isOverflowed)
                {
                    model.overflows++;
                    declareDown(node, RefusalCode.OUTBOX_FULL);
                }
            }
        }
    }
}
