package io.muster.game.worker;

import io.muster.codecs.AnnounceStopDecoder;
import io.muster.codecs.AssignStandbyDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandsCountedDecoder;
import io.muster.codecs.DropInstanceDecoder;
import io.muster.codecs.DurableCountedDecoder;
import io.muster.codecs.EndInstanceDecoder;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.KeepSeatsDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.StartStandbyDecoder;
import io.muster.codecs.StopInstanceDecoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.codecs.VersionListedDecoder;
import io.muster.game.Account;
import io.muster.game.Player;
import io.muster.game.instance.Instance;
import io.muster.game.instance.InstanceHost;
import io.muster.game.instance.InstanceRegistry;
import io.muster.game.journal.MessageConverter;
import io.muster.game.standby.Standbys;
import io.muster.game.store.Journey;
import io.muster.game.store.SeatOffer;
import io.muster.game.store.StoreReply;
import io.muster.game.worker.LoadingInstances.LoadingInstance;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

/** Receives the master's events and the store's replies for one worker, and the loss of session nodes. */
final class MasterAdapter implements MessageHandler
{
    private static final int EVENT_LIMIT = 64;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StartInstanceDecoder startInstance = new StartInstanceDecoder();
    private final StopInstanceDecoder stopInstance = new StopInstanceDecoder();
    private final EndInstanceDecoder endInstance = new EndInstanceDecoder();
    private final OfferSeatDecoder offerSeat = new OfferSeatDecoder();
    private final VacateSeatDecoder vacateSeat = new VacateSeatDecoder();
    private final HandOverDecoder handOver = new HandOverDecoder();
    private final NodeDrainingDecoder nodeDraining = new NodeDrainingDecoder();

    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final RingBuffer events;
    private final InstanceRegistry instances;
    private final InstanceHost host;
    private final InstanceStarter starts;
    private final Standbys standbys;

    /** True while the node is drained, and its instances do not move. */
    private boolean isDraining;
    private long nowNs;

    MasterAdapter(
        final RingBuffer events, final InstanceRegistry instances, final InstanceHost host,
        final InstanceStarter starts, final Standbys standbys)
    {
        this.standbys = standbys;
        this.starts = starts;
        this.events = events;
        this.instances = instances;
        this.host = host;
    }

    /** Reads events, but none while there may be no room for the commands that they cause. */
    int poll(final long newNowNs)
    {
        nowNs = newNowNs;
        starts.nowNs = nowNs;
        return host.master().hasRoom() ? startLoaded() + pollStore() + events.read(this, EVENT_LIMIT) : 0;
    }

    /** Reads only the outcomes of writes, since the instances are being saved. */
    int pollOutcomes(final long newNowNs)
    {
        nowNs = newNowNs;
        starts.loading.cancelAll();
        return standbys.awaitsOutcomes() ? pollStore() : 0;
    }

    @Override
    public void onMessage(final int typeId, final MutableDirectBuffer buffer, final int index, final int length)
    {
        switch (typeId)
        {
            case WorkerChannel.NEW_INCARNATION ->
            {
                stopAll(false);
                isDraining = false;
                host.master().incarnation(buffer.getInt(index));
            }
            case WorkerChannel.NODE_GONE -> instances.onNodeGone(buffer.getInt(index), nowNs);
            default -> onEvent(buffer, index, length);
        }
    }

    /** True while a game is loading. Its thread does not notify the worker. */
    boolean isLoading()
    {
        return starts.loading.count() > 0;
    }

    /** Stops all instances, and cancels those that are loading. @param keepsSaved as in {@link Standbys#dropAll}. */
    void stopAll(final boolean keepsSaved)
    {
        starts.loading.cancelAll();
        standbys.dropAll(keepsSaved, nowNs);
        instances.stopAll(nowNs);
    }

    private int startLoaded()
    {
        final LoadingInstance loaded = starts.loading.count() == 0 ? null : starts.loading.takeLoaded();
        if (loaded == null)
        {
            return 0;
        }
        if (starts.start(loaded))
        {
            if (isDraining)
            {
                instances.nodeStopping(loaded.instanceId, nowNs);
            }
            loaded.forEachOffer((offer) -> on(offerSeat.wrapAndApplyHeader(offer, 0, header)));
        }
        return 1;
    }

    /** A reply for an instance that has ended is dropped: that instance has released its documents. */
    private int pollStore()
    {
        for (int count = 0; count < EVENT_LIMIT; count++)
        {
            final StoreReply reply = host.store().poll();
            if (reply == null)
            {
                return count;
            }
            final Instance instance = instances.byId(reply.instanceId());
            if (instance != null && standbys.isStopping())
            {
                if (!reply.isLoad())
                {
                    instance.on(reply, nowNs);
                }
            }
            else if (instance != null)
            {
                instance.on(reply, nowNs);
                removeIfGone(instance);
            }
        }
        return EVENT_LIMIT;
    }

    private void onEvent(final MutableDirectBuffer buffer, final int index, final int length)
    {
        host.master().level(header.wrap(buffer, index).version());
        switch (header.templateId())
        {
            case StartInstanceDecoder.TEMPLATE_ID -> starts.on(startInstance.wrapAndApplyHeader(buffer, index, header));
            case StopInstanceDecoder.TEMPLATE_ID -> on(stopInstance.wrapAndApplyHeader(buffer, index, header));
            case EndInstanceDecoder.TEMPLATE_ID -> on(endInstance.wrapAndApplyHeader(buffer, index, header));
            case OfferSeatDecoder.TEMPLATE_ID ->
            {
                offerSeat.wrapAndApplyHeader(buffer, index, header);
                final LoadingInstance loading = starts.loading.byId(offerSeat.instanceId());
                if (loading == null)
                {
                    on(offerSeat);
                }
                else
                {
                    loading.add(offerSeat.userId(), buffer, index, length);
                }
            }
            case VacateSeatDecoder.TEMPLATE_ID ->
            {
                vacateSeat.wrapAndApplyHeader(buffer, index, header);
                final LoadingInstance loading = starts.loading.byId(vacateSeat.instanceId());
                if (loading == null)
                {
                    on(vacateSeat);
                }
                else
                {
                    loading.remove(vacateSeat.userId());
                }
            }
            case NodeDrainingDecoder.TEMPLATE_ID -> on(nodeDraining.wrapAndApplyHeader(buffer, index, header));
            case VersionListedDecoder.TEMPLATE_ID -> instances.wheels().prune();
            case HandOverDecoder.TEMPLATE_ID -> on(handOver.wrapAndApplyHeader(buffer, index, header));
            case HandOverGroupDecoder.TEMPLATE_ID ->
                on(new HandOverGroupDecoder().wrapAndApplyHeader(buffer, index, header));
            default -> onStandbyEvent(buffer, index);
        }
    }

    /** These events are rare, so their decoders are not kept. */
    private void onStandbyEvent(final DirectBuffer buffer, final int index)
    {
        switch (header.templateId())
        {
            case AssignStandbyDecoder.TEMPLATE_ID ->
                standbys.on(new AssignStandbyDecoder().wrapAndApplyHeader(buffer, index, header), nowNs);
            case StartStandbyDecoder.TEMPLATE_ID ->
                standbys.on(new StartStandbyDecoder().wrapAndApplyHeader(buffer, index, header), nowNs);
            case CommandsCountedDecoder.TEMPLATE_ID ->
                standbys.on(new CommandsCountedDecoder().wrapAndApplyHeader(buffer, index, header));
            case DurableCountedDecoder.TEMPLATE_ID ->
                standbys.on(new DurableCountedDecoder().wrapAndApplyHeader(buffer, index, header));
            case KeepSeatsDecoder.TEMPLATE_ID ->
                standbys.on(new KeepSeatsDecoder().wrapAndApplyHeader(buffer, index, header));
            case TakeOverDecoder.TEMPLATE_ID ->
                standbys.on(new TakeOverDecoder().wrapAndApplyHeader(buffer, index, header), nowNs);
            case DropInstanceDecoder.TEMPLATE_ID ->
                standbys.on(new DropInstanceDecoder().wrapAndApplyHeader(buffer, index, header), nowNs);
            case AnnounceStopDecoder.TEMPLATE_ID -> instances.nodeStopping(
                new AnnounceStopDecoder().wrapAndApplyHeader(buffer, index, header).instanceId(), nowNs);
            default -> throw new IllegalStateException("unexpected event " + header.templateId());
        }
    }

    private void on(final StopInstanceDecoder event)
    {
        if (starts.loading.cancel(event.instanceId()))
        {
            host.master().instanceRemoved(event.instanceId());
            return;
        }
        standbys.runAlone(event.instanceId());
        final Instance instance = instances.byId(event.instanceId());
        if (instance != null)
        {
            instance.stop(nowNs);
            instances.remove(instance);
        }
    }

    /** An instance that is still loading has no game to terminate, and no player that has seen it. */
    private void on(final EndInstanceDecoder event)
    {
        final Instance instance = instances.byId(event.instanceId());
        if (instance != null)
        {
            instance.end(event.reason(), event.text(), nowNs);
            removeIfGone(instance);
        }
        else if (starts.loading.cancel(event.instanceId()))
        {
            host.master().instanceEnded(event.instanceId(), event.reason());
            host.master().instanceRemoved(event.instanceId());
        }
    }

    /** The master repeats the event after a loss of the link; each game is notified once. */
    private void on(final NodeDrainingDecoder event)
    {
        final boolean wasDraining = isDraining;
        isDraining = event.isDraining() == BooleanType.TRUE && event.movesInstances() != BooleanType.TRUE;
        if (isDraining && !wasDraining)
        {
            instances.nodeStopping(nowNs);
        }
    }

    private void on(final OfferSeatDecoder event)
    {
        final Instance instance = instances.byId(event.instanceId());
        if (instance == null && standbys.isResuming(event.instanceId()))
        {
            // After the resume the master repeats the offer of a player that returns from a transfer.
            return;
        }
        if (instance == null)
        {
            host.counters().seatsDeclined.increment();
            host.master().seatDeclined(event.instanceId(), event.userId(), event.eventSeq(),
                RefusalCode.INSTANCE_ENDED, "");
        }
        else
        {
            final String name = event.name();
            event.wrapJoinData(bytes);
            final Player named = MessageConverter.player(event.userId(), name, event.partyId(), event.team(), bytes)
                .withArrival(MessageConverter.arrival(event.arrival()))
                .withGuild(MessageConverter.guild(event.guildId(), event.guildRank()));
            event.wrapTicket(bytes);
            final Player visitor = MessageConverter.withTicket(named, bytes);
            final Player player = event.accountId() > 0 ? visitor.withAccount(new Account(event.accountId())) : visitor;
            instance.offerSeat(new SeatOffer(
                event.seat(), player, event.eventSeq(), event.fence(), journeyOf(event)), nowNs);
            removeIfGone(instance);
        }
    }

    private static Journey journeyOf(final OfferSeatDecoder event)
    {
        if (event.groupSize() == 0 && event.refusal() == RefusalCode.NONE)
        {
            return Journey.NONE;
        }
        return new Journey(event.groupId(), event.groupSize(), event.refusal(),
            MessageConverter.destination(event.toArea(), event.toInstanceId()));
    }

    private void on(final VacateSeatDecoder event)
    {
        final Instance instance = instances.byId(event.instanceId());
        if (instance != null)
        {
            instance.vacate(event.userId(), MessageConverter.reason(event.reasonRaw()), nowNs);
            removeIfGone(instance);
        }
    }

    private void on(final HandOverDecoder event)
    {
        final Instance instance = instances.byId(event.instanceId());
        if (instance != null)
        {
            instance.on(event, nowNs);
            removeIfGone(instance);
        }
    }

    private void on(final HandOverGroupDecoder event)
    {
        final Instance instance = instances.byId(event.instanceId());
        if (instance != null)
        {
            instance.on(event, nowNs);
            removeIfGone(instance);
        }
    }

    private void removeIfGone(final Instance instance)
    {
        if (instance.isClosed())
        {
            instances.remove(instance);
        }
    }
}
