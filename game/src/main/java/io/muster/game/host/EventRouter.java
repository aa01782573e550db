package io.muster.game.host;

import io.muster.codecs.AnnounceStopDecoder;
import io.muster.codecs.AssignStandbyDecoder;
import io.muster.codecs.BalancesReportedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandsCountedDecoder;
import io.muster.codecs.DropInstanceDecoder;
import io.muster.codecs.DurableCountedDecoder;
import io.muster.codecs.EndInstanceDecoder;
import io.muster.codecs.HandOverDecoder;
import io.muster.codecs.HandOverGroupDecoder;
import io.muster.codecs.InstancesKeptDecoder;
import io.muster.codecs.InstancesResumedDecoder;
import io.muster.codecs.KeepSeatsDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.OfferSeatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.codecs.SaveInstancesDecoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.StartInstanceDecoder;
import io.muster.codecs.StartStandbyDecoder;
import io.muster.codecs.StopInstanceDecoder;
import io.muster.codecs.StreamSwitchedDecoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.codecs.VacateSeatDecoder;
import io.muster.codecs.VersionListedDecoder;
import io.muster.game.dispatch.WorkerHandle;
import io.muster.game.dispatch.WorkerPool;
import io.muster.game.guard.StepLimits;
import io.muster.game.store.StoreChannel;
import io.muster.game.stream.EventSender;
import io.muster.node.link.LinkListener;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;

/** Forwards each event of the master to the worker that it concerns. */
final class EventRouter implements LinkListener
{
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final StartInstanceDecoder startInstance = new StartInstanceDecoder();
    private final StopInstanceDecoder stopInstance = new StopInstanceDecoder();
    private final EndInstanceDecoder endInstance = new EndInstanceDecoder();
    private final OfferSeatDecoder offerSeat = new OfferSeatDecoder();
    private final VacateSeatDecoder vacateSeat = new VacateSeatDecoder();
    private final NodeUpDecoder nodeUp = new NodeUpDecoder();
    private final NodeGoneDecoder nodeGone = new NodeGoneDecoder();
    private final NodeDrainingDecoder nodeDraining = new NodeDrainingDecoder();

    private final SlotsChangedDecoder slotsChanged = new SlotsChangedDecoder();
    private final StreamSwitchedDecoder streamSwitched = new StreamSwitchedDecoder();
    private final WorkerPool workers;
    private final WorkerWatchdog watchdog;
    private final PlayPort players;
    private final StoreChannel store;
    private final EventSender events;
    private final AgentCommands commands;
    private final HostCounters counters;
    private final StepLimits stepLimits;
    private final GameAgent agent;

    EventRouter(
        final GameAgent agent,
        final WorkerPool workers,
        final WorkerWatchdog watchdog,
        final HostEnvironment environment,
        final AgentCommands commands,
        final StepLimits stepLimits)
    {
        this.workers = workers;
        this.watchdog = watchdog;
        players = environment.players();
        store = environment.store();
        events = environment.events();
        this.commands = commands;
        this.agent = agent;
        counters = agent.counters;
        this.stepLimits = stepLimits;
    }

    @Override
    public long savedIncarnation()
    {
        return agent.resume.savedIncarnation();
    }

    @Override
    public void onRegistered(final long leaseMs)
    {
        agent.onRegistered();
        counters.registered.setOrdered(1);
        counters.draining.setOrdered(0); // NodeDraining follows if the node is still drained.
        commands.setDraining(false);
        commands.linkUp();
    }

    /** True if every worker has room for more events. */
    @Override
    public boolean hasRoom()
    {
        return workers.hasRoom();
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case StartInstanceDecoder.TEMPLATE_ID ->
                send(workers.assign(startInstance.wrapAndApplyHeader(buffer, offset, header).instanceId()),
                    buffer, offset, length);
            case StopInstanceDecoder.TEMPLATE_ID ->
                send(workers.workerOf(stopInstance.wrapAndApplyHeader(buffer, offset, header).instanceId()),
                    buffer, offset, length);
            case EndInstanceDecoder.TEMPLATE_ID ->
                send(workers.workerOf(endInstance.wrapAndApplyHeader(buffer, offset, header).instanceId()),
                    buffer, offset, length);
            case OfferSeatDecoder.TEMPLATE_ID ->
                send(workers.workerOf(offerSeat.wrapAndApplyHeader(buffer, offset, header).instanceId()),
                    buffer, offset, length);
            case VacateSeatDecoder.TEMPLATE_ID ->
                send(workers.workerOf(vacateSeat.wrapAndApplyHeader(buffer, offset, header).instanceId()),
                    buffer, offset, length);
            case StartStandbyDecoder.TEMPLATE_ID ->
            {
                final StartStandbyDecoder event = new StartStandbyDecoder().wrapAndApplyHeader(buffer, offset, header);
                players.onNodeUp(event.nodeId(), event.playEndpoint());
                send(workers.assign(event.instanceId()), buffer, offset, length);
            }
            case AssignStandbyDecoder.TEMPLATE_ID ->
            {
                on(new AssignStandbyDecoder().wrapAndApplyHeader(buffer, offset, header));
                sendToInstance(buffer, offset, length);
            }
            case CommandsCountedDecoder.TEMPLATE_ID, KeepSeatsDecoder.TEMPLATE_ID, DurableCountedDecoder.TEMPLATE_ID,
                DropInstanceDecoder.TEMPLATE_ID, AnnounceStopDecoder.TEMPLATE_ID, HandOverDecoder.TEMPLATE_ID,
                HandOverGroupDecoder.TEMPLATE_ID -> sendToInstance(buffer, offset, length);
            case TakeOverDecoder.TEMPLATE_ID ->
            {
                agent.resume.onTakeOver(new TakeOverDecoder().wrapAndApplyHeader(buffer, offset, header).instanceId());
                sendToInstance(buffer, offset, length);
            }
            case InstancesKeptDecoder.TEMPLATE_ID ->
                agent.resume.on(new InstancesKeptDecoder().wrapAndApplyHeader(buffer, offset, header));
            case InstancesResumedDecoder.TEMPLATE_ID -> agent.resume.onResumed();
            case SaveInstancesDecoder.TEMPLATE_ID -> agent.stop.onSuspended();
            case NodeUpDecoder.TEMPLATE_ID -> on(nodeUp.wrapAndApplyHeader(buffer, offset, header));
            case NodeDrainingDecoder.TEMPLATE_ID -> onDraining(buffer, offset, length);
            case NodeGoneDecoder.TEMPLATE_ID -> on(nodeGone.wrapAndApplyHeader(buffer, offset, header));
            case SlotsChangedDecoder.TEMPLATE_ID ->
            {
                commands.onSlotsChanged();
                store.receive(buffer, offset, length);
                events.on(slotsChanged.wrapAndApplyHeader(buffer, offset, header));
                agent.engines.on(slotsChanged.wrapAndApplyHeader(buffer, offset, header));
            }
            case BalancesReportedDecoder.TEMPLATE_ID -> store.receive(buffer, offset, length);
            case SamplesListedDecoder.TEMPLATE_ID ->
                commands.samples.on(new SamplesListedDecoder().wrapAndApplyHeader(buffer, offset, header));
            case VersionListedDecoder.TEMPLATE_ID ->
            {
                commands.versions.on(new VersionListedDecoder().wrapAndApplyHeader(buffer, offset, header));
                sendToAll(buffer, offset, length);
            }
            case StreamSwitchedDecoder.TEMPLATE_ID ->
                events.on(streamSwitched.wrapAndApplyHeader(buffer, offset, header));
            default -> counters.eventsUnknown.increment();
        }
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        counters.registered.setOrdered(0);
        commands.linkDown();
        agent.results.release();
        agent.resume.onDown();
        for (int i = 0; i < workers.count(); i++)
        {
            workers.restart(workers.at(i));
        }
    }

    /** The master notifies a game node of session nodes and world nodes. */
    private void on(final NodeUpDecoder event)
    {
        if (event.kindRaw() == NodeKind.WORLD.value())
        {
            players.onWorldNodeUp(event.nodeId(), event.playEndpoint());
            agent.services.onWorldNodeUp(event.nodeId());
        }
        else
        {
            players.onNodeUp(event.nodeId(), event.playEndpoint());
        }
    }

    private void on(final AssignStandbyDecoder event)
    {
        if (event.nodeId() != 0)
        {
            players.onNodeUp(event.nodeId(), event.playEndpoint());
        }
    }

    /** Forwards an event whose first field is the id of an instance. */
    private void sendToInstance(final DirectBuffer buffer, final int offset, final int length)
    {
        final long instanceId = buffer.getLong(offset + MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
        send(workers.workerOf(instanceId), buffer, offset, length);
    }

    /** From now on packets to the node are dropped; the workers retain unacknowledged outputs. */
    private void on(final NodeGoneDecoder event)
    {
        players.onNodeGone(event.nodeId());
        agent.services.onNodeGone(event.nodeId());
        for (int i = 0; i < workers.count(); i++)
        {
            workers.at(i).sendNodeGone(event.nodeId());
        }
    }

    /** Each worker notifies its games. */
    private void onDraining(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isDraining =
            nodeDraining.wrapAndApplyHeader(buffer, offset, header).isDraining() == BooleanType.TRUE;
        counters.draining.setOrdered(isDraining ? 1 : 0);
        commands.setDraining(isDraining);
        sendToAll(buffer, offset, length);
    }

    private void sendToAll(final DirectBuffer buffer, final int offset, final int length)
    {
        for (int i = 0; i < workers.count(); i++)
        {
            send(workers.at(i), buffer, offset, length);
        }
    }

    /** Forwards an event, which must not be lost. A worker whose queue is full is abandoned with all its events. */
    private void send(final WorkerHandle worker, final DirectBuffer buffer, final int offset, final int length)
    {
        if (!worker.send(buffer, offset, length))
        {
            watchdog.abandon(worker);
        }
    }
}
