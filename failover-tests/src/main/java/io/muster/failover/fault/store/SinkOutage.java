package io.muster.failover.fault.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.failover.fault.IneffectiveFaultException;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpPageServer;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.node.status.HttpPageServer.PageRequest;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.agrona.CloseHelper;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * Lets the webhook of the event stream refuse all requests, and kills each world node in turn meanwhile. Afterwards the
 * webhook must have every event that the files have, and each ledger and each game node's events without a gap.
 */
public final class SinkOutage implements StoreFault
{
    private static final long DOWN_MS = 5_000;
    private static final int BODY_BYTES_MAX = 1 << 20;

    private final Set<String> received = ConcurrentHashMap.newKeySet();
    private final Map<String, Long> lastBySource = new HashMap<>();
    private final Queue<String> disorders = new ConcurrentLinkedQueue<>();
    private final AtomicLong refusals = new AtomicLong();

    private volatile boolean isAway;
    private HttpPageServer webhook;
    private Path files;

    @Override
    public String name()
    {
        return "sink-away";
    }

    @Override
    public String description()
    {
        return "the webhook of the event stream is away while both world nodes are killed in turn";
    }

    @Override
    public boolean takesDatabaseAway()
    {
        return false;
    }

    @Override
    public List<String> expectedLogLines()
    {
        return Stream.concat(StoreFault.super.expectedLogLines().stream(), Stream.of(
            "muster: " + ErrorCode.SINK_AWAY.code() + " the sink webhook .*", "muster: the sink webhook is back"))
            .toList();
    }

    @Override
    public void prepare(final ClusterPlan plan)
    {
        received.clear();
        lastBySource.clear();
        files = plan.storing().storeFolder().resolveSibling("events");
        final Path secret = files.resolveSibling("webhook.secret");
        try
        {
            DurableFiles.createDirectories(files);
            DurableFiles.writeSecret(secret, Base64.getEncoder().encodeToString(new byte[32]));
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }

        webhook = new HttpPageServer("127.0.0.1", 0, null).post("/events", BODY_BYTES_MAX, this::receive)
            .start(() -> {});
        plan.with(ProcessKind.WORLD, "events.file.dir", "\"" + files + "\"")
            .with(ProcessKind.WORLD, "events.webhook.secretFile", "\"" + secret + "\"")
            .with(ProcessKind.WORLD, "events.webhook.url", "\"http://127.0.0.1:" + webhook.port() + "/events\"");
    }

    private synchronized PageReply receive(final PageRequest request) throws IOException
    {
        if (isAway)
        {
            refusals.incrementAndGet();
            return PageReply.of(503, "away\n");
        }

        for (final JsonNode event : JSON.readTree(request.body()))
        {
            if (received.add(idOf(event)))
            {
                checkOrder(event);
            }
        }

        return PageReply.of(200, "");
    }

    private void checkOrder(final JsonNode event)
    {
        final String source = event.path("source").asText();
        final long sequence = event.path("sequence").asLong();
        final long last = lastBySource.getOrDefault(source, 0L);
        lastBySource.put(source, sequence);
        if (source.equals("/muster/master") ? sequence < last : event.at("/data/from").asLong(sequence) != last + 1)
        {
            disorders.add("the event " + idOf(event) + " follows the number " + last);
        }
    }

    private static String idOf(final JsonNode event)
    {
        return event.path("source").asText() + "#" + event.path("id").asText();
    }

    @Override
    public String inject(final FaultyCluster cluster)
    {
        final long refusedBefore = refusals.get();
        isAway = true;
        for (final LocalNode node : cluster.processes().nodes(ProcessKind.WORLD))
        {
            Await.delay(DOWN_MS);
            cluster.kill(node);
            Await.delay(DOWN_MS);
            cluster.restart(node);
            cluster.awaitAllHealthy();
        }

        final List<String> waiting = idsInFiles().stream().filter((id) -> !received.contains(id)).toList();
        isAway = false;
        IneffectiveFaultException.unless(refusals.get() > refusedBefore && !waiting.isEmpty(), "no event had to wait");
        if (!Await.within(NOTICE_MS, () -> received.containsAll(waiting)))
        {
            cluster.addViolation("the webhook lacks events that the files have");
        }

        Stream.generate(disorders::poll).takeWhile(Objects::nonNull).forEach(cluster::addViolation);
        return waiting.size() + " events waited for the webhook";
    }

    private Set<String> idsInFiles()
    {
        final Set<String> ids = new HashSet<>();
        try (Stream<Path> all = Files.list(files))
        {
            for (final Path file : all.toList())
            {
                // The last line may be unfinished.
                final String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
                for (final String line : text.substring(0, text.lastIndexOf('\n') + 1).lines().toList())
                {
                    ids.add(idOf(JSON.readTree(line)));
                }
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }

        return ids;
    }

    @Override
    public void release()
    {
        CloseHelper.close(webhook);
    }
}
