package io.muster.failover.fault.version;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.store.StoreFault;
import io.muster.game.typed.wire.GameShape;
import io.muster.node.Await;
import io.muster.node.thread.DaemonThreads;

import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Players of the typed game, each with the types of one version. They keep their seats until the drill ends. */
final class TypedPlayers implements AutoCloseable
{
    private final ScheduledExecutorService thread = DaemonThreads.scheduled("typed-players");
    private final Client client;
    private int count;

    /** A player's request for a room, and what has become of it. */
    static final class Visit implements PlayerListener
    {
        volatile long instanceId;
        volatile RefusalCode refusal;
        volatile boolean hasLostSeat;

        @Override
        public void onSeatGranted(final Player player, final long requestSeq)
        {
            instanceId = player.instanceId();
        }

        @Override
        public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
        {
            refusal = cause.code();
        }

        @Override
        public void onSeatClosed(
            final Player player, final long requestSeq, final long closedId, final SeatReason reason, final String text)
        {
            hasLostSeat = true;
        }
    }

    TypedPlayers(final List<String> endpoints)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = endpoints.stream().map(SessionNode::of).toList();
        client = new Client(settings);
        thread.scheduleWithFixedDelay(() -> client.poll(System.nanoTime()), 0, 5, TimeUnit.MILLISECONDS);
    }

    /** Lets a new player create a room. The player asks even if its SDK knows that it is outdated. */
    Visit visit(final GameShape types)
    {
        final Visit visit = new Visit();
        thread.execute(() ->
        {
            final Player player = client.player(visit);
            player.login("Typed" + ++count);
            player.versions().announce(DrillVersion.TYPED, types)
                .whenComplete((version, outdated) -> player.rooms().create(DrillVersion.TYPED));
        });
        IneffectiveFaultException.unless(Await.within(StoreFault.NOTICE_MS,
            () -> visit.instanceId != 0 || visit.refusal != null), "a typed player got no reply");
        return visit;
    }

    @Override
    public void close()
    {
        thread.execute(client::close);
        thread.shutdown();
    }
}
