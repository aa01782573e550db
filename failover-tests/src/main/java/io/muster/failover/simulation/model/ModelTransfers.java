package io.muster.failover.simulation.model;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatHandedOverDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.TravelDecoder;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.master.engine.command.ApplyResult;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Layers and transfers in the model. The target of a request, or its refusal, is taken from the engine. */
final class ModelTransfers
{
    private final Map<Long, Area> areas = new HashMap<>();
    private final Map<ModelUser, Transfer> transfers = new LinkedHashMap<>();

    /** By the id of a layer: its area, and the time at which it closes if it is empty. */
    private final Map<Long, Area> layers = new HashMap<>();
    private final Map<Long, Long> dueMs = new TreeMap<>();
    private final MasterModel model;
    private final ModelUsers users;
    private final ModelRequests requests;

    private enum Phase
    {
        LEAVING, ARRIVING, RETURNING
    }

    /** The request of a player for an area or an instance. */
    record AreaWait(long requestSeq, long area, int joinBytes)
    {
    }

    private record Area(long type, int capacity, int idleMs)
    {
    }

    private static final class Transfer
    {
        long id;
        Phase phase = Phase.LEAVING;
        ModelInstance kept;
        int keptSeat;
        int stateBytes;
    }

    ModelTransfers(final MasterModel model, final ModelUsers users)
    {
        this.model = model;
        this.users = users;
        requests = new ModelRequests(model, users);
    }

    /** Returns the expected outcome. The simulation defines areas without parameters, and never changes one. */
    ApplyResult on(final DefineAreaDecoder command)
    {
        final Area area = new Area(
            GameTypes.head(command.buffer(), command.offset() + DefineAreaDecoder.gameTypeEncodingOffset()),
            command.capacity(), command.idleMs());
        if (requests.place(area.type, area.capacity).refusal() == RefusalCode.GAME_TYPE_UNKNOWN)
        {
            return ApplyResult.GAME_TYPE_UNKNOWN;
        }

        areas.put(command.area(), area);
        return ApplyResult.APPLIED;
    }

    void on(final ModelUser user, final TravelDecoder request)
    {
        if (user.entry != null)
        {
            user.mailbox.refused(user.entry.requestSeq, RefusalCode.GAME_NODES_FULL, 0);
        }
        user.entry = new AreaWait(user.requestSeq, request.area(), request.joinDataLength());
        enter(user);
    }

    /** Follows an attempt of the engine. The entry stays if it waits for a game node. */
    private void enter(final ModelUser user)
    {
        final AreaWait entry = user.entry;
        final ForeignMessages.SeatOffer offer = model.foreign.offers().stream()
            .filter((it) -> it.userId() == user.id && user.instance == null).findFirst().orElse(null);
        if (offer != null)
        {
            user.entry = null;
            requests.offer(user, targetOf(offer.instanceId(), entry.area), entry.requestSeq, entry.joinBytes);
        }
        else if (begin(user))
        {
            user.entry = null;
            user.seatRequestSeq = entry.requestSeq;
        }
        else
        {
            model.foreign.passOverUntil(() -> user.entry == null);
        }
    }

    /** Follows the request of a game. @param user null if it is gone. */
    void onRequested(final ModelUser user)
    {
        if (user != null)
        {
            begin(user);
        }
        model.foreign.passOver();
    }

    /** Follows a transfer that the engine has begun in this command. Returns false if there is none. */
    private boolean begin(final ModelUser user)
    {
        final ForeignMessages.HandOver asked = model.foreign.handOverOf(user.id);
        final boolean isBegun =
            asked != null && !(transfers.containsKey(user) && transfers.get(user).id == asked.transferId());
        if (isBegun)
        {
            final Transfer transfer = new Transfer();
            transfer.id = asked.transferId();
            transfer.kept = targetOf(asked.toInstanceId(), asked.toArea());
            transfer.keptSeat = transfer.kept.freeSeat();
            transfer.kept.seats[transfer.keptSeat] = user;
            InvariantViolation.check(user.isSeated() && transfers.put(user, transfer) == null, "TransferKeepsUser",
                user + " has no seat, or is in two transfers");
            model.foreign.catchUp();
        }
        return isBegun;
    }

    private ModelInstance targetOf(final long instanceId, final long areaName)
    {
        if (model.instances.containsKey(instanceId))
        {
            return model.instances.get(instanceId);
        }

        final Area area = areas.get(areaName);
        layers.put(instanceId, area);
        return requests.open(requests.place(area.type, area.capacity), 0);
    }

    void on(final ModelNode from, final SeatHandedOverDecoder command)
    {
        final ModelUser user = requests.offered(from, command.instanceId(), command.userId(), command.eventSeq());
        if (user == null || !user.isSeated())
        {
            return;
        }

        final boolean isAwaited = transfers.containsKey(user) && transfers.get(user).id == command.transferId();
        if (command.isKept() != BooleanType.TRUE)
        {
            final Transfer transfer = transfers.computeIfAbsent(user, (it) -> new Transfer());
            transfer.stateBytes = command.stateLength();
            depart(user, transfer, isAwaited);
        }
        else if (isAwaited)
        {
            end(user, RefusalCode.TRANSFER_DECLINED);
        }
    }

    private void depart(final ModelUser user, final Transfer transfer, final boolean isAwaited)
    {
        final ModelInstance source = user.instance;
        final ModelInstance target = transfer.kept;
        final int targetSeat = transfer.keptSeat;
        final RefusalCode refusal = !isAwaited ? RefusalCode.TRANSFER_DECLINED :
            target == null || target.endReason != null ? RefusalCode.INSTANCE_ENDED :
            target.node.isSuspended ? RefusalCode.INSTANCE_UNAVAILABLE : RefusalCode.NONE;
        users.closeSeat(user, SeatReason.TRANSFERRED, RefusalCode.NONE, 0);
        source.users.remove(user);
        if (refusal == RefusalCode.NONE)
        {
            transfer.kept = source;
            transfer.keptSeat = user.seat;
            offer(user, target, targetSeat, Phase.ARRIVING);
        }
        else
        {
            users.refuseSeat(user, refusal, 0);
            release(transfer);
            offer(user, source, user.seat, Phase.RETURNING);
        }
    }

    private void offer(final ModelUser user, final ModelInstance instance, final int seat, final Phase phase)
    {
        transfers.get(user).phase = phase;
        requests.offerAt(user, instance, seat, user.seatRequestSeq, transfers.get(user).stateBytes);
    }

    void onSeatLost(final ModelUser user, final long instanceId, final SeatReason reason)
    {
        final Transfer transfer = transfers.get(user);
        if (reason != null && transfer != null && transfer.phase == Phase.ARRIVING && transfer.kept != null)
        {
            final ModelInstance source = transfer.kept;
            transfer.kept = null;
            offer(user, source, transfer.keptSeat, Phase.RETURNING);
        }
        else
        {
            if (reason != null && transfer != null && transfer.phase != Phase.LEAVING)
            {
                users.sendTransferLost(user, instanceId, reason);
            }

            end(user, RefusalCode.NOT_SEATED);
        }
    }

    /** Ends the transfer of a user, if there is one. @param code refuses the request, if that still waits. */
    void end(final ModelUser user, final RefusalCode code)
    {
        final Transfer transfer = transfers.remove(user);
        if (transfer != null)
        {
            if (transfer.phase == Phase.LEAVING)
            {
                users.refuseSeat(user, code, 0);
            }

            release(transfer);
        }
    }

    private void release(final Transfer transfer)
    {
        final ModelInstance kept = transfer.kept;
        transfer.kept = null;
        if (kept != null)
        {
            kept.seats[transfer.keptSeat] = null;
            if (kept.seatsTaken() == 0 && !keepsEmpty(kept))
            {
                users.end(kept, SeatReason.ABANDONED, 0);
            }
        }
    }

    boolean keepsEmpty(final ModelInstance instance)
    {
        final Area area = layers.get(instance.id);
        if (area != null)
        {
            dueMs.put(instance.id, 1 + model.nowMs + area.idleMs);
        }

        return area != null;
    }

    /** True if a user returns, or if the game that it has left has ended. */
    boolean hasLastOffer(final ModelUser user)
    {
        final Transfer transfer = transfers.get(user);
        return transfer != null && (transfer.phase == Phase.RETURNING ||
            transfer.phase == Phase.ARRIVING && (transfer.kept == null || transfer.kept.endReason != null));
    }

    void onTakenOver(final ModelInstance instance)
    {
        for (final ModelUser user : List.copyOf(instance.users))
        {
            if (hasLastOffer(user))
            {
                users.sendVacate(user, SeatReason.LEFT);
                offer(user, instance, user.seat, transfers.get(user).phase);
            }
        }
    }

    void onClosed(final ModelInstance instance)
    {
        transfers.values().stream().filter((it) -> it.kept == instance).forEach((it) -> it.kept = null);
        layers.remove(instance.id);
        dueMs.remove(instance.id);
    }

    void tick()
    {
        model.foreign.served().stream().distinct().map(model.users::get).filter((it) -> it != null && it.entry != null)
            .forEach(this::enter);
        final List<Long> due = dueMs.entrySet().stream()
            .filter((it) -> it.getValue() <= model.nowMs || !model.instances.get(it.getKey()).node.isOpen())
            .sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
        for (final long id : due)
        {
            dueMs.remove(id);
            if (model.instances.get(id).seatsTaken() == 0)
            {
                users.end(model.instances.get(id), SeatReason.ABANDONED, 0);
            }
        }
    }
}
