package io.muster.failover.fault.soak;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.bots.PlayerSimulationSettings;
import io.muster.bots.realm.WanderResult;
import io.muster.bots.realm.Wanderers;
import io.muster.client.SessionNode;
import io.muster.console.area.RealmCommand;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.failover.fault.service.MarketRelease;
import io.muster.failover.fault.service.TradingBots;
import io.muster.failover.fault.version.DrillVersion;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.ClusterPlan;
import io.muster.server.release.Release;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The sample games. Beside the drill's social players, bots wander through the typed realm over WebSocket, others trade
 * by a service, and others play in a browser.
 */
public final class SampleLoad implements SoakLoad
{
    private static final int WANDERERS = 8;
    /** A shorter soak has the same rate of trades as a soak of an hour. */
    private static final int TRADING_S = 3_600;
    private static final List<String> STATES = List.of("int a;", "int a; int b;", "int a; int b; int c;");

    private final BrowserBots browsers = new BrowserBots();
    private volatile boolean isWandering = true;
    private Path folder;
    private TradingBots traders;
    private CompletableFuture<WanderResult> wanderers;

    @Override
    public List<String> games()
    {
        return List.of("arena", "connect-four", "realm");
    }

    @Override
    public List<Release> prepare(final ClusterPlan plan)
    {
        final List<Release> versions = new ArrayList<>();
        try
        {
            folder = Files.createTempDirectory("muster-soak-");
            for (final String fields : STATES)
            {
                versions.add(DrillVersion.withRealm(
                    folder.resolve("v" + versions.size()), fields, MarketRelease.FIRST.source()).release());
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        return versions;
    }

    @Override
    public void setUp(final FaultyCluster cluster)
    {
        RealmCommand.defineAreas(Disturbances.direct(cluster));
    }

    @Override
    public void preparePlayers(final PlayerSimulationSettings players)
    {
        players.isSocial = true;
        players.requestPauseNs = TimeUnit.SECONDS.toNanos(1);
    }

    @Override
    public void begin(final FaultyCluster cluster, final int seconds)
    {
        final List<String> urls = cluster.sessions().stream()
            .map((node) -> "ws://" + node.spec().host() + ":" + node.spec().webSocketPort()).toList();
        browsers.start(urls.get(0));
        final List<SessionNode> webSockets = urls.stream().map(SessionNode::of).toList();
        wanderers = CompletableFuture.supplyAsync(
            () -> Wanderers.run(webSockets, WANDERERS, (transfers) -> isWandering),
            (work) -> new Thread(work, "wanderers").start());
        traders = new TradingBots(cluster.processes().playerEndpoints(), Math.max(seconds, TRADING_S));
    }

    @Override
    public String end(final FaultyCluster cluster, final ObjectNode json)
    {
        isWandering = false;
        final String trades = traders.check(cluster::addViolation);
        final WanderResult wandered = wanderers.join();
        wandered.violations().forEach(cluster::addViolation);
        return String.join("\n", trades + ".", wandered.sentence(), browsers.check(cluster::addViolation));
    }

    @Override
    public void close()
    {
        isWandering = false;
        CloseHelper.closeAll(browsers, traders);
        Optional.ofNullable(folder).ifPresent(FileTrees::delete);
    }
}
