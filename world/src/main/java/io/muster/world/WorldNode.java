package io.muster.world;

import io.aeron.Aeron;
import io.muster.codecs.world.SlotTable;
import io.muster.node.NodeResources;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.capture.Capture;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
import io.muster.node.link.QueryClient;
import io.muster.node.machine.Endpoint;
import io.muster.node.machine.Preflight;
import io.muster.node.metrics.NodeMetrics;
import io.muster.node.play.PlayPeers;
import io.muster.node.process.Node;
import io.muster.node.process.NodeProcess;
import io.muster.node.settings.NodeSettings;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.node.status.NodeProbes;
import io.muster.node.status.NodeProbes.Load;
import io.muster.node.status.StatusPage;
import io.muster.node.thread.NodeThreads;
import io.muster.node.thread.ThreadSource;
import io.muster.node.time.RunClock;
import io.muster.world.account.AccountSettings;
import io.muster.world.account.Accounts;
import io.muster.world.chat.RemovedMessages;
import io.muster.world.link.AeronWorldBackend;
import io.muster.world.link.Outbox;
import io.muster.world.moderation.RecordedMutes;
import io.muster.world.operator.AccountPages;
import io.muster.world.operator.AssetPages;
import io.muster.world.operator.ChatPages;
import io.muster.world.operator.DebtPages;
import io.muster.world.operator.DocumentPages;
import io.muster.world.operator.ExportPage;
import io.muster.world.operator.GuildPages;
import io.muster.world.operator.LeaderboardPages;
import io.muster.world.operator.ModerationPages;
import io.muster.world.operator.OperatorPages;
import io.muster.world.operator.ReleasePages;
import io.muster.world.operator.ServicePages;
import io.muster.world.operator.StorePages;
import io.muster.world.operator.StreamPages;
import io.muster.world.operator.WorkPages;
import io.muster.world.outside.Outside;
import io.muster.world.outside.OutsideSettings;
import io.muster.world.service.ServiceEnvironment;
import io.muster.world.sql.DatabaseUrl;
import io.muster.world.store.DatabaseStore;
import io.muster.world.store.Store;
import io.muster.world.stream.EventPublisher;
import io.muster.world.stream.SinkThreads;
import io.muster.world.stream.StreamSettings;
import io.muster.world.web.ReadApiServer;
import io.muster.world.web.ReadApiSettings;
import io.muster.world.web.ReadSources;
import org.agrona.ErrorHandler;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** A world node: a media driver, the store, accounts, the agent and a status page. It never captures packets. */
public final class WorldNode implements Node
{
    private final Counters counters = new Counters();
    private final NodeResources resources = new NodeResources();
    private final ThreadSource threadSource;
    private final NodeSettings node;
    private final LinkSettings link;
    private final WorldSettings world;
    private final AccountSettings accountSettings;
    private final ReadApiSettings readApi;
    private final StreamSettings streamSettings;
    private final OutsideSettings outsideSettings;

    private volatile ReadApiServer readApiServer;
    private volatile DatabaseStore openStore;

    public WorldNode(final Settings settings)
    {
        this(settings, ThreadSource.OWN);
    }

    public WorldNode(final Settings settings, final ThreadSource threadSource)
    {
        this.threadSource = threadSource;
        node = new NodeSettings(settings, "world");
        link = new LinkSettings(settings, node);
        world = new WorldSettings(settings);
        accountSettings = new AccountSettings(settings);
        readApi = new ReadApiSettings(settings);
        streamSettings = new StreamSettings(settings);
        outsideSettings = new OutsideSettings(settings);
    }

    public static void main(final String[] args)
    {
        NodeProcess.run(args, WorldNode::new);
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        final String eventEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.eventPort));
        final String playEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.playPort));
        final NodeRegistration registration = new NodeRegistration(SlotTable.SLOTS, eventEndpoint, playEndpoint,
            new NodeRegistration.WorldPart());
        final Outside outside = outsideSettings.open(System::currentTimeMillis, WorldNode::warn);
        final SinkThreads stream = new SinkThreads(streamSettings, node.nodeId, System::currentTimeMillis);
        final DatabaseStore store = resources.add(new DatabaseStore(
            world.store(), stream.outlets(), System::currentTimeMillis, counters, WorldNode::warn, onFailure));
        final NodeThreads threads = threadSource.open(node, counters, resources, onFailure);
        final Aeron aeron = Aeron.connect(threads.clientContext());
        resources.add(threads.run(aeron.conductorAgentInvoker(), aeron));
        store.awaitFirstAttempt();
        openStore = store;
        final Outbox outbox = new Outbox(threads::wake);
        final EventPublisher events = resources.add(stream).connect(store, threads::wake, WorldNode::warn);
        final Accounts accounts = resources.add(
            new Accounts(accountSettings, store, outbox, events, counters, System::currentTimeMillis, WorldNode::warn));
        final WorldFeatures features = new WorldFeatures(outbox, store, accounts.messages(), events,
            new ServiceEnvironment(node.nodeId, System::currentTimeMillis, new SecureRandom(), outside,
            Executors.newSingleThreadExecutor(Thread.ofVirtual().name("list-index").factory())),
            WorldNode::warn);
        accounts.use(features.services().hooks()).start(onFailure);
        final WorldAgent agent = new WorldAgent(node.nodeId, RunClock.INSTANCE,
            (listener) -> new AeronWorldBackend(
                new MasterLink(link, aeron, registration, listener, counters, Capture.DISABLED.createRing()),
                new PlayPeers(node, aeron, playEndpoint, threadSource.localPeers(), counters),
                new QueryClient(link, aeron, eventEndpoint, outbox.queries(), counters, Capture.DISABLED.createRing())),
            () -> new DatabaseIds(
                store.storeId(), accounts.id(), store.locationId() ^ accounts.locationId(), world.replacedStoreId),
            outbox, features, counters);
        store.followLevel(agent::databaseLevel);
        accounts.followLevel(agent::databaseLevel);
        resources.add(threads.run(agent));
        resources.add(threads.restWhile(() -> true));
        if (readApi.isOn())
        {
            readApiServer = resources.add(new ReadApiServer(readApi,
                new ReadSources(accounts.messages().profiles(), store, features.collections(), outbox.queries()),
                agent::wasAccepted, counters, RunClock.INSTANCE));
        }
        resources.add(stream::awaitStored);
        stream.start(agent::isShipper, onFailure);
        final StatusPage page = resources.add(new StatusPage(node.status, counters, agent::isRegistered));
        final OperatorPages commands = new OperatorPages(page, agent::wasAccepted);
        final Store reporting = features.store();
        new AccountPages(accounts.operations(), accounts.messages().profiles(), reporting).addTo(commands);
        new LeaderboardPages(features.leaderboards().reader(), features.leaderboards().changes(), accounts.operations())
            .addTo(commands);
        new ExportPage(accounts.operations(), outbox.queries(), features.guildOperations(),
            features.leaderboards().reader(), features.leaderboards().seasons().parked(), features.reports(),
            features.debts(), store).addTo(commands);
        new ModerationPages(accounts.messages().profiles(), features.mutes(),
            resources.add(new RecordedMutes(accountSettings.erasureDir, WorldNode::warn)), features.reports(),
            features.chat()).addTo(commands);
        new GuildPages(features.guildOperations(), store, accounts.messages().profiles()).addTo(commands);
        new DocumentPages(reporting, features.collections()).addTo(commands);
        new ServicePages(features.services(), accounts.operations(), reporting).addTo(commands);
        new ReleasePages(accounts.operations(), store).addTo(commands);
        new WorkPages(features.services().work(), accounts.operations()).addTo(commands);
        final RemovedMessages removed =
            resources.add(new RemovedMessages(accountSettings.erasureDir, features.chat(), WorldNode::warn));
        removed.start(System.currentTimeMillis(), agent::wasAccepted);
        new ChatPages(features.chat(), removed, events).addTo(commands);
        new AssetPages(features.assets()).addTo(commands);
        new StorePages(store, accounts::isAway).addTo(commands);
        new DebtPages(features.debts()).addTo(commands);
        new StreamPages(stream).addTo(commands);
        page.alerts(alerts());
        page.settings(node.all::describe).node(new NodeMetrics(node, threads.watch())).metrics(store::writeTo)
            .text("region", () -> node.region)
            .metrics(stream::writeTo).metrics(features.services().statistics()::writeTo)
            .probes(new NodeProbes(threads.watch(), counters, new Load("slots", Long.MAX_VALUE),
                () -> problemOf(store, agent)))
            .start();
        return "world " + node.nodeId + " play=" + playEndpoint;
    }

    private NodeAlerts alerts()
    {
        final NodeAlerts alerts = new NodeAlerts();
        alerts.watchDisks(this::databaseFiles, node.diskBytesMin);
        return alerts;
    }

    /** Returns the SQLite files of all shards and of the accounts; none before the start. Any thread may call this. */
    public List<Path> databaseFiles()
    {
        return databases().filter((url) -> url.product() == DatabaseUrl.Product.SQLITE)
            .map((url) -> url.file().toAbsolutePath()).toList();
    }

    /** True if all shards and the accounts are SQLite files in one directory. Any thread may call this. */
    public boolean hasAllDatabasesIn(final Path dir)
    {
        return openStore != null && databases().allMatch((url) -> url.product() == DatabaseUrl.Product.SQLITE &&
            url.file().toAbsolutePath().normalize().getParent().equals(dir.toAbsolutePath().normalize()));
    }

    /** True if a shard or the accounts are in PostgreSQL or Couchbase. Any thread may call this. */
    public boolean usesDatabaseServer()
    {
        return databases().anyMatch((url) -> url.product() != DatabaseUrl.Product.SQLITE);
    }

    private Stream<DatabaseUrl> databases()
    {
        return openStore == null ? Stream.empty() :
            Stream.concat(openStore.urls().stream(), Stream.of(accountSettings.url()));
    }

    /** Returns the read API, for a process that embeds this node; null before the start, and if it is off. */
    public ReadApiServer readApi()
    {
        return readApiServer;
    }

    /** A later outage leaves the node ready, because neither a restart nor another node would help. */
    private static String problemOf(final DatabaseStore store, final WorldAgent agent)
    {
        return store.storeId() == 0 ? "waiting for the database of the store" :
            agent.wasAccepted() ? null : "the master has not accepted the store yet";
    }

    private static void warn(final String sentence)
    {
        System.err.println("muster: " + sentence);
    }

    @Override
    public void close()
    {
        resources.close();
    }
}
