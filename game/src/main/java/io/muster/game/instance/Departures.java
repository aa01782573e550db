package io.muster.game.instance;

import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.game.Destination;
import io.muster.game.Game;
import io.muster.game.TransferTarget;
import io.muster.game.journal.MessageConverter;
import io.muster.game.old.OldInstanceRule;
import io.muster.game.runner.GameRunner;
import io.muster.game.runner.GroupCalls;
import org.agrona.DirectBuffer;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The source's side of transfers: sends the requests of a game, and passes the master's replies to the game. */
final class Departures
{
    final OpenRequests requests = new OpenRequests();

    /** The requests for groups that do not go to the master. The end of the tick refuses them. */
    private final List<EarlyGroup> early = new ArrayList<>();
    private final Instance instance;
    private boolean isRefusingEarly;

    private record EarlyGroup(List<Long> userIds, Destination destination, RefusalCode code)
    {
    }

    Departures(final Instance instance)
    {
        this.instance = instance;
    }

    void ask(final Seat seat, final Destination destination)
    {
        final DirectBuffer command = instance.host.master().requestTransfer(instance.id(), seat, destination);
        if (command != null && knowsGroups())
        {
            requests.nextId();
            requests.open(seat.number, 0, command);
        }
    }

    void ask(final int[] seats, final boolean isParty, final TransferTarget target)
    {
        final List<Long> userIds = Arrays.stream(seats).mapToObj((seat) -> instance.seats.at(seat).userId).toList();
        if (!knowsGroups())
        {
            early.add(new EarlyGroup(userIds, MessageConverter.destinationOf(target), RefusalCode.TEMPLATE_UNKNOWN));
        }
        else if (!requests.hasGroup(userIds.get(0)))
        {
            requests.open(Game.NO_SEAT, userIds.get(0),
                instance.host.master().requestGroup(instance.id(), requests.nextId(), userIds, isParty, target));
        }
        else if (!isRefusingEarly)
        {
            // A game that asks again for each refused member would multiply its requests with each tick.
            early.add(new EarlyGroup(userIds, MessageConverter.destinationOf(target), RefusalCode.REQUEST_PENDING));
        }
    }

    /** The rules of the instance decide, since a primary and its standby learn of a new level at different steps. */
    private boolean knowsGroups()
    {
        return !OldInstanceRule.NO_GROUPS.holdsFor(instance.runner.stage());
    }

    /** True if a seed has all that is pending. */
    boolean canSeed()
    {
        return early.isEmpty();
    }

    /** Refuses the groups for which the master is not asked. Those that are asked for meanwhile wait for a tick. */
    void refuseEarly(final long nowNs)
    {
        isRefusingEarly = true;
        for (int count = early.size(); count > 0; count--)
        {
            final EarlyGroup group = early.remove(0);
            instance.actions.vacateReleased(nowNs);
            refuse(group.userIds, group.destination, group.code);
        }
        isRefusingEarly = false;
    }

    /** Repeats the open requests of a game that has ended, at intervals. */
    void repeatAfterEnd(final long previousTick)
    {
        final GameRunner runner = instance.runner;
        if (waitsForAreas() &&
            requests.isRepeatDue(previousTick, runner.stage().tick(), runner.setup().type().ticksPerSecond()))
        {
            requests.repeat(instance.host.master());
        }
    }

    private boolean waitsForAreas()
    {
        return instance.runner.isEnding() && !OldInstanceRule.NO_WAIT_FOR_AREAS.holdsFor(instance.runner.stage());
    }

    /**
     * True if a refusal leaves its request open. An area has no room while its node restarts, and the players of a game
     * that has ended have no seats to stay in.
     */
    private boolean mayPass(final RefusalCode code, final long toArea)
    {
        return toArea != Keyword.NONE && waitsForAreas() && (code == RefusalCode.GAME_NODES_FULL ||
            code == RefusalCode.GAME_TYPE_UNKNOWN || code == RefusalCode.AREA_FULL);
    }

    /** A mistyped name is the author's fault, and a game need not handle refusals. */
    private void warnIfUnknown(final RefusalCode code, final String name)
    {
        if (code == RefusalCode.AREA_UNKNOWN || code == RefusalCode.GAME_TYPE_UNKNOWN)
        {
            instance.actions.log().add(true, "a transfer to " + name + " is refused with " + code);
        }
    }

    /** Handles the reply for one player. The game gets the queued inputs before it lets a player go. */
    void on(final HandOverDecoder event, final long nowNs)
    {
        if (mayPass(event.code(), event.toArea()))
        {
            return;
        }
        final Destination destination = MessageConverter.destination(event.toArea(), event.toInstanceId());
        warnIfUnknown(event.code(), destination.area());
        final Seat seat = instance.seats.of(event.userId());
        final long requestId = seat == null ? 0 : requests.oldestOf(seat.number);
        if (event.code() == RefusalCode.NONE && seat != null && seat.isPlaying() && seat.inputsQueued() > 0)
        {
            instance.applyQueuedInputs(nowNs);
        }
        requests.close(requestId);

        // The master ends the transfer of a seat that is closing when it learns of that end.
        if (!isStaying(seat))
        {
            return;
        }
        if (event.code() != RefusalCode.NONE)
        {
            if (requestId != 0 || !knowsGroups())
            {
                instance.runner.transferRefused(seat.number, destination, event.code().name());
            }
        }
        else if (!instance.actions.handOver(seat, event.transferId(), destination, nowNs))
        {
            instance.host.master().seatHandedOver(instance.id(), seat, event.transferId(), null);
        }
    }

    /** Handles the reply for a group, which leaves whole or not at all. */
    void on(final HandOverGroupDecoder event, final long nowNs)
    {
        if (mayPass(event.code(), event.toArea()))
        {
            return;
        }
        final Destination destination = MessageConverter.destination(event.toArea(), event.toInstanceId());
        warnIfUnknown(event.code(), event.toArea() == Keyword.NONE ? event.toGame() : destination.area());
        final List<Long> userIds = new ArrayList<>();
        event.users().forEach((user) -> userIds.add(user.userId()));
        final boolean isFirst = requests.isFirstReply(event.requestId());
        RefusalCode code = event.code();
        if (code == RefusalCode.NONE && !isHandedOver(userIds, event.transferId()))
        {
            if (isFirst && stayingOf(userIds).stream().anyMatch((seat) -> seat.inputsQueued() > 0))
            {
                instance.applyQueuedInputs(nowNs);
            }
            instance.actions.vacateReleased(nowNs);
            code = isFirst && stayingOf(userIds).size() == userIds.size() ?
                handOver(stayingOf(userIds), event.transferId(), destination, nowNs) :
                keep(stayingOf(userIds), event.transferId(), RefusalCode.PARTY_CHANGED);
        }
        requests.close(event.requestId());
        if (code != RefusalCode.NONE && isFirst && event.requestId() > 0)
        {
            instance.actions.vacateReleased(nowNs);
            refuse(userIds, destination, code);
        }
    }

    /** True for the repetition after a takeover, while a member still receives its last events. */
    private boolean isHandedOver(final List<Long> userIds, final long transferId)
    {
        return userIds.stream().map(instance.seats::of).anyMatch((seat) ->
            seat != null && seat.end.reason == SeatReason.TRANSFERRED && seat.end.transferId == transferId);
    }

    private RefusalCode handOver(
        final List<Seat> members, final long transferId, final Destination destination, final long nowNs)
    {
        final GameRunner runner = instance.runner;
        final List<DirectBuffer> states = GroupCalls.handOver(runner, numbersOf(members), destination);
        if (states.size() == members.size())
        {
            instance.actions.depart(members, transferId, states, nowNs);
            return RefusalCode.NONE;
        }

        // The master names the first member that is kept as the cause.
        final List<Seat> kept = new ArrayList<>(members);
        kept.add(0, kept.remove(states.size()));
        kept.removeIf((seat) -> !isStaying(seat));
        return keep(kept, transferId, RefusalCode.TRANSFER_DECLINED);
    }

    private RefusalCode keep(final List<Seat> members, final long transferId, final RefusalCode code)
    {
        members.forEach((seat) -> instance.host.master().seatHandedOver(instance.id(), seat, transferId, null));
        return code;
    }

    private void refuse(final List<Long> userIds, final Destination destination, final RefusalCode code)
    {
        GroupCalls.refuse(instance.runner, numbersOf(stayingOf(userIds)), destination, code.name());
    }

    private List<Seat> stayingOf(final List<Long> userIds)
    {
        return userIds.stream().map(instance.seats::of).filter(Departures::isStaying).toList();
    }

    private static boolean isStaying(final Seat seat)
    {
        return seat != null && seat.isPlaying() && !seat.isSpectator && seat.end.leaveReason == null;
    }

    private static int[] numbersOf(final List<Seat> seats)
    {
        return seats.stream().mapToInt((seat) -> seat.number).toArray();
    }
}
