package io.muster.failover.simulation.model;

import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.StopInstanceEncoder;
import io.muster.failover.simulation.event.EventFields;

import java.util.ArrayList;

/** Applies the deadlines of the model: leases, grace times and start timeouts. */
final class ModelDeadlines
{
    private static final long END_TIMEOUT_MS = 3_000;

    private final MasterModel model;
    private final ModelNodes nodes;
    private final ModelUsers users;

    ModelDeadlines(final MasterModel model, final ModelNodes nodes, final ModelUsers users)
    {
        this.model = model;
        this.nodes = nodes;
        this.users = users;
    }

    void enforce()
    {
        for (final ModelNode node : model.nodes.values())
        {
            if (model.nowMs - node.lastContactMs >= model.settings.leaseMs())
            {
                enforce(node);
            }
            else
            {
                node.isSuspended &= node.suspectedMs >= node.lastContactMs || node.kind == NodeKind.SESSION;
            }
        }
        for (final ModelUser user : new ArrayList<>(model.detached))
        {
            if (nodes.sessionNodesUp() > 0)
            {
                enforce(user);
            }
        }
        for (final ModelInstance instance : new ArrayList<>(model.instances.values()))
        {
            if (!instance.isRunning && model.nowMs - instance.createdMs >= model.settings.startTimeoutMs() &&
                model.followed == null)
            {
                model.events.sendRequired(instance.node, EventFields.of(StopInstanceEncoder.TEMPLATE_ID, instance.id));
                users.close(instance, SeatReason.INSTANCE_ENDED, RefusalCode.INSTANCE_NOT_STARTED);
            }
        }
        nodes.declareOverflowedDown();
        model.operations.enforceDeadlines();
        for (final ModelInstance instance : new ArrayList<>(model.endingSinceMs.keySet()))
        {
            if (model.nowMs - model.endingSinceMs.get(instance) >= END_TIMEOUT_MS)
            {
                users.stop(instance);
            }
        }
        nodes.finish();
        model.nodes.values().stream().filter((it) -> it.isUp && isSilent(it.region))
            .forEach((it) -> it.regionSilentMs = model.nowMs);
        stopReclaimTimes();
    }

    private boolean isSilent(final String region)
    {
        return !region.isEmpty() && model.nodes.values().stream().noneMatch((it) ->
            it.isUp && it.region.equals(region) && model.nowMs - it.lastContactMs < model.settings.leaseMs() / 2);
    }

    /** Saved games wait without a limit while no game node serves. */
    private void stopReclaimTimes()
    {
        if (model.nodes.values().stream().noneMatch((it) -> it.kind == NodeKind.GAME && it.isUp && !it.isSuspended))
        {
            model.nodes.values().stream().filter((node) -> node.isSuspended &&
                (node.isStopped() || node.instances.values().stream().anyMatch((it) -> it.isDurable))).forEach((node) ->
                node.lastContactMs = Math.max(node.lastContactMs, model.nowMs - model.settings.leaseMs()));
        }
    }

    private void enforce(final ModelUser user)
    {
        final long awayMs = model.nowMs - user.detachedMs;
        final long seatGraceMs = user.instance != null && !user.isSpectator() ? user.instance.graceMs : 0;
        if (awayMs >= Math.max(seatGraceMs, model.settings.graceMs()))
        {
            if (model.followed == null || user.instance == null || !model.followed.awaitsArrival(user))
            {
                users.remove(user);
            }
        }
        else if (seatGraceMs != 0 && awayMs >= seatGraceMs && user.isSeated() && model.followed == null)
        {
            final long instanceId = user.instance.id;
            users.vacate(user, SeatReason.USER_GONE);
            users.sendClosed(user, instanceId, SeatReason.USER_GONE, 0);
        }
    }

    private void enforce(final ModelNode node)
    {
        final boolean isKept = !node.instances.isEmpty() ||
            node.kind == NodeKind.GAME && node.isSuspended && node.suspectedMs < node.lastContactMs ||
            node.regionSilentMs > Math.max(0, model.nowMs - 2 * model.settings.leaseMs());
        if (node.isUp && isKept &&
            model.nowMs - node.lastContactMs < model.settings.leaseMs() + model.settings.reclaimMs())
        {
            node.isSuspended = true;
            new ArrayList<>(node.instances.values()).forEach(users::withdrawOffers);
        }
        else if (node.isUp)
        {
            nodes.declareDown(node, RefusalCode.LEASE_EXPIRED);
        }
        else
        {
            node.acknowledge(node.lastSeq());
        }
    }
}
