package io.muster.world;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BooleanType;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.NodeDrainingDecoder;
import io.muster.codecs.NodeGoneDecoder;
import io.muster.codecs.NodeUpDecoder;
import io.muster.codecs.OfferStoreEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ReportDrainEncoder;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.SlotTable;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.ClusterRules;
import io.muster.node.link.LinkListener;
import io.muster.node.play.LongPackets;
import io.muster.node.status.Counters;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import io.muster.world.sql.Schema;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntHashSet;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.NanoClock;

import java.util.function.Function;
import java.util.function.Supplier;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The duty cycle of a world node. It starts no thread and reads only the given clock, so a simulation can run it step
 * by step.
 */
public final class WorldAgent implements Agent, LinkListener
{
    private static final Flow PACKETS = Flow.of("session,game,match>world");

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final FragmentHandler packets = (buffer, offset, length, ignored) -> onPacket(buffer, offset, length);
    private final SlotTable slots = new SlotTable();
    private final IntHashSet peers = new IntHashSet();
    private final int nodeId;
    private final NanoClock clock;
    private final Supplier<DatabaseIds> databases;
    private final Outbox outbox;
    private final WorldFeatures features;
    private final WorldCounters counters;
    private final WorldBackend backend;
    private final LongPackets longPackets;
    private final MessageHandler toNodes;

    private boolean isLinked;
    private DatabaseIds offered;
    private long acceptedStoreId;
    private volatile boolean isShipper;

    /**
     * @param backendOf creates the backend for the listener of its link.
     * @param databases returns the present ids without blocking.
     */
    public WorldAgent(
        final int nodeId,
        final NanoClock clock,
        final Function<LinkListener, WorldBackend> backendOf,
        final Supplier<DatabaseIds> databases,
        final Outbox outbox,
        final WorldFeatures features,
        final Counters counters)
    {
        this.nodeId = nodeId;
        this.clock = clock;
        this.databases = databases;
        this.outbox = outbox;
        this.features = features;
        this.counters = new WorldCounters(counters);
        backend = backendOf.apply(this);
        longPackets = new LongPackets(nodeId, (to, packet, offset, length) -> backend.sendPacket(to, packet, length));
        toNodes = longPackets::send;
    }

    /** True while the master knows this node and has accepted its store. Any thread may call this. */
    public boolean isRegistered()
    {
        return counters.registered.get() != 0;
    }

    /** True while this node is the one that ships the event stream. Any thread may call this. */
    public boolean isShipper()
    {
        return isShipper;
    }

    /** True once the master has accepted the store, also while the link is down. Any thread may call this. */
    public boolean wasAccepted()
    {
        return counters.slotEpoch.get() != 0;
    }

    /**
     * Returns the feature level for migrations. A foreign database gets none, and neither does that of a cluster which
     * is too old. Any thread may call this.
     */
    int databaseLevel()
    {
        return wasAccepted() ? outbox.rules().featureLevel() : Schema.FIRST_LEVEL;
    }

    @Override
    public int doWork()
    {
        final long nowNs = clock.nanoTime();
        longPackets.poll(nowNs);
        counters.debts.setRelease(isShipper ? features.debts().poll(nowNs) : 0);
        counters.failedWork.setRelease(features.services().failedCount());
        return offerStore() + features.poll(nowNs) + features.services().poll(nowNs, isShipper) +
            outbox.flush(backend, toNodes) +
            outbox.queries().flush(backend, nodeId, nowNs) + backend.poll(nowNs, packets);
    }

    /** The ids change when a database is reached for the first time. */
    private int offerStore()
    {
        final DatabaseIds ids = databases.get();
        if (!isLinked || ids.storeId() == 0 || ids.equals(offered))
        {
            return 0;
        }
        offered = ids;
        outbox.command((buffer, encoder) -> new OfferStoreEncoder().wrapAndApplyHeader(buffer, 0, encoder)
            .storeId(ids.storeId()).accountsId(ids.accountsId()).locationId(ids.locationId())
            .replacedStoreId(ids.replacedStoreId())
            .hasSinks(features.hasSinks() ? BooleanType.TRUE : BooleanType.FALSE).limit());
        return 1;
    }

    /**
     * A node serves requests while its link is down too, so that an outage of the masters stops no save. It serves none
     * before the master has accepted its store.
     */
    private void onPacket(final DirectBuffer buffer, final int offset, final int length)
    {
        final boolean isWellFormed = FRAMES.check(PACKETS, buffer, offset, length) == RefusalCode.NONE;
        if (isWellFormed && LongPackets.handles(FrameSchema.templateId(buffer, offset)))
        {
            final DirectBuffer whole = longPackets.receive(buffer, offset);
            if (whole != null)
            {
                onPacket(whole, 0, whole.capacity());
            }
        }
        else if (!isWellFormed || acceptedStoreId != 0 && !features.onPacket(buffer, offset))
        {
            counters.malformed.incrementRelease();
        }
    }

    @Override
    public void onRules(final ClusterRules rules)
    {
        outbox.rules(rules);
    }

    /** The master names all peers again. */
    @Override
    public void onRegistered(final long leaseMs)
    {
        isLinked = true;
        peers.forEachInt(backend::onPeerGone);
        peers.clear();
    }

    @Override
    public void onDown(final RefusalCode code)
    {
        if (code == RefusalCode.STORE_FOREIGN)
        {
            throw ErrorCode.STORE_FOREIGN.exception("the store " + offered.storeId() + " or the accounts " +
                offered.accountsId() + " of this node are not the cluster's own, or are copies of their files");
        }
        isLinked = false;
        offered = null;
        isShipper = false;
        counters.registered.setRelease(0);
        counters.draining.setRelease(0);
        counters.slots.setRelease(0);
    }

    @Override
    public void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length)
    {
        switch (templateId)
        {
            case NodeUpDecoder.TEMPLATE_ID -> on(new NodeUpDecoder().wrapAndApplyHeader(buffer, offset, header));
            case NodeGoneDecoder.TEMPLATE_ID -> on(new NodeGoneDecoder().wrapAndApplyHeader(buffer, offset, header));
            case NodeDrainingDecoder.TEMPLATE_ID ->
                on(new NodeDrainingDecoder().wrapAndApplyHeader(buffer, offset, header));
            case SlotsChangedDecoder.TEMPLATE_ID ->
                on(new SlotsChangedDecoder().wrapAndApplyHeader(buffer, offset, header));
            default ->
            {
                if (!features.onEvent(buffer, offset))
                {
                    counters.malformed.incrementRelease();
                }
            }
        }
    }

    private void on(final NodeUpDecoder event)
    {
        peers.add(event.nodeId());
        backend.onPeerUp(event.nodeId(), event.playEndpoint());
    }

    private void on(final NodeGoneDecoder event)
    {
        peers.remove(event.nodeId());
        backend.onPeerGone(event.nodeId());
        features.services().onNodeGone(event.nodeId());
    }

    /** The master takes the slots away with the same command, and senders repeat what this node leaves unanswered. */
    private void on(final NodeDrainingDecoder event)
    {
        final boolean isDraining = event.isDraining() == BooleanType.TRUE;
        counters.draining.setRelease(isDraining ? 1 : 0);
        if (isDraining)
        {
            outbox.command((buffer, encoder) ->
                new ReportDrainEncoder().wrapAndApplyHeader(buffer, 0, encoder).left(0).limit());
        }
    }

    /** A world node receives the table only after the master has accepted its store. */
    private void on(final SlotsChangedDecoder event)
    {
        acceptedStoreId = event.storeId();
        slots.on(event);
        isShipper = slots.nodeOf(0, 0) == nodeId;
        counters.slots.setRelease(slots.slotsOf(nodeId));
        counters.slotEpoch.setRelease(slots.epoch());
        if (!isRegistered())
        {
            features.onAccepted();
        }
        counters.registered.setRelease(1);
    }

    @Override
    public void onClose()
    {
        backend.close();
    }

    @Override
    public String roleName()
    {
        return "world";
    }
}
