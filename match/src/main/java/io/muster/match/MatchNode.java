package io.muster.match;

import io.aeron.Aeron;
import io.muster.codecs.NodeKind;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.match.link.AeronMatchBackend;
import io.muster.match.queue.MatchSettings;
import io.muster.match.queue.QueueHost;
import io.muster.match.queue.QueueRegistry;
import io.muster.match.rating.RatingBook;
import io.muster.match.rating.RatingFile;
import io.muster.match.rating.RatingStore;
import io.muster.node.NodeResources;
import io.muster.node.capture.CaptureRing;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureThread;
import io.muster.node.error.ErrorCode;
import io.muster.node.link.LinkSettings;
import io.muster.node.link.MasterLink;
import io.muster.node.link.NodeRegistration;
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
import io.muster.node.text.StrayFiles;
import io.muster.node.thread.NodeThreads;
import io.muster.node.thread.ThreadSource;
import io.muster.node.time.RunClock;
import org.agrona.ErrorHandler;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A match node: a media driver, the match agent, and its status page. */
public final class MatchNode implements Node
{
    private final Counters counters = new Counters();
    private final NodeResources resources = new NodeResources();
    private final ThreadSource threadSource;
    private final NodeSettings node;
    private final LinkSettings link;
    private final CaptureSettings captureSettings;
    private final MatchSettings match;

    public MatchNode(final Settings settings)
    {
        this(settings, ThreadSource.OWN);
    }

    public MatchNode(final Settings settings, final ThreadSource threadSource)
    {
        this.threadSource = threadSource;
        node = new NodeSettings(settings, "match");
        link = new LinkSettings(settings, node);
        captureSettings = new CaptureSettings(settings);
        match = new MatchSettings(settings);
    }

    public static void main(final String[] args)
    {
        NodeProcess.run(args, MatchNode::new);
    }

    @Override
    public String start(final ErrorHandler onFailure)
    {
        final Map<Long, QueueDefinition> initialQueues = initialQueues();
        final String eventEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.eventPort));
        final String playEndpoint = Endpoint.of(node.host, Preflight.resolveUdpPort(node.host, node.playPort));
        final NodeRegistration registration = new NodeRegistration(match.ticketsMax, eventEndpoint, playEndpoint,
            new NodeRegistration.MatchPart());
        final RatingBook ratings = new RatingBook(match.ratingFile.isEmpty() ? RatingStore.NONE :
            resources.add(new RatingFile(Path.of(match.ratingFile), MatchNode::warn, onFailure)), match.teamRating);
        final CaptureRing capture = resources.add(new CaptureThread(captureSettings, NodeKind.MATCH, node.nodeId,
            counters, onFailure)).capture().createRing();
        final NodeThreads threads = threadSource.open(node, counters, resources, onFailure);
        final Aeron aeron = Aeron.connect(threads.clientContext());
        resources.add(threads.run(aeron.conductorAgentInvoker(), aeron));
        final MatchAgent agent = new MatchAgent(RunClock.INSTANCE,
            (listener) -> new AeronMatchBackend(new MasterLink(link, aeron, registration, listener, counters, capture),
                new PlayPeers(node, aeron, playEndpoint, threadSource.localPeers(), counters)), (backend) ->
            new QueueHost(node.nodeId, match, backend, ratings, capture, counters), counters, MatchNode::warn);
        initialQueues.forEach(agent::addInitialQueue);
        resources.add(threads.run(agent));
        resources.add(threads.restWhile(() -> counters.value("tickets") == 0));
        final StatusPage page = resources.add(new StatusPage(node.status, counters, agent::isRegistered));
        if (!match.ratingFile.isEmpty())
        {
            page.command("/match/ratings", new RatingFilePage(Path.of(match.ratingFile)));
        }
        new MatchPages(agent, threads::wake).addTo(page)
            .settings(node.all::describe).node(new NodeMetrics(node, threads.watch()))
            .text("region", () -> node.region)
            .probes(new NodeProbes(threads.watch(), counters, new Load("tickets", match.ticketsMax), () -> null))
            .metrics((text) -> text.metric("muster_match_tickets_limit", "match.ticketsMax").add(match.ticketsMax))
            .start();
        return "match " + node.nodeId + " play=" + playEndpoint;
    }

    private Map<Long, QueueDefinition> initialQueues()
    {
        try (Stream<Path> files = match.queueDir.isEmpty() ? Stream.empty() : Files.list(Path.of(match.queueDir)))
        {
            return files.filter(MatchNode::isQueue)
                .collect(Collectors.toMap((file) -> QueueRegistry.nameOf(file.getFileName().toString()
                .replaceFirst("\\.json$", "")), (file) -> QueueRegistry.read(JsonDocument.of(file))));
        }
        catch (final IOException ex)
        {
            throw ErrorCode.JSON_MALFORMED.exception("match.queueDir: cannot read the directory " + match.queueDir);
        }
    }

    private static boolean isQueue(final Path file)
    {
        final String name = file.getFileName().toString();
        final boolean isQueue = name.endsWith(".json") && !StrayFiles.isStray(name) && Files.isRegularFile(file);
        if (!isQueue && !StrayFiles.isStray(name))
        {
            warn(ErrorCode.VALUE_IGNORED.code() + " match.queueDir: skipped " + file + ": only NAME.json is read");
        }
        return isQueue;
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
