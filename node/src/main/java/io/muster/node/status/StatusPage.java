package io.muster.node.status;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.muster.codecs.Capability;
import io.muster.node.alert.NodeAlerts;
import io.muster.node.metrics.CounterNames;
import io.muster.node.metrics.MetricsText;
import io.muster.node.metrics.NodeMetrics;
import io.muster.node.settings.SettingDescription;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.HttpPageServer.PageHandler;
import io.muster.node.status.HttpPageServer.PageReply;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The status page of a process over HTTP: {@code /status} (one flat JSON object), {@code /metrics} (Prometheus text)
 * and the probes {@code /startedz}, {@code /livez}, {@code /readyz} and {@code /stopsafe} (200 or 503). A replica also
 * has {@code /query}, which accepts a query message and returns the message with its result. Only the probes,
 * {@code /replica} and the {@code /certificates} of TLS are available without the token. The token
 * alone opens only {@code /status} and {@code /metrics}; the other pages also need the cluster's key.
 * The page has threads of its own. With port 0 there is no page.
 */
public final class StatusPage implements AutoCloseable
{
    /** Maximum length of a query; longer ones are rejected without reading them. */
    private static final int QUERY_BYTES_MAX = 512;

    /** Maximum number of queries that wait for their results; more are refused, so that the other pages still reply. */
    private static final int QUERIES_MAX = 16;

    private static final int LEVEL_WITHOUT_KEYS = Capability.ONE_BEHAVIOUR.level() - 1;
    private static final String MESSAGE = "application/octet-stream";
    private static final String JSON_TYPE = "application/json";
    private static final String METRICS = "text/plain; version=0.0.4; charset=utf-8";

    private final StatusSettings settings;
    private final Counters counters;
    private final BooleanSupplier isHealthy;
    private final Map<String, Supplier<String>> texts = new LinkedHashMap<>();
    private Supplier<String> problem = () -> null;
    private Consumer<MetricsText> furtherMetrics = (text) -> {};
    private final List<Consumer<HttpPageServer>> commands = new ArrayList<>();
    private Supplier<List<SettingDescription>> descriptions = List::of;
    private UnaryOperator<byte[]> queries;
    private final Semaphore queryPermits = new Semaphore(QUERIES_MAX);
    private List<String> replicaCounters = List.of();
    private Consumer<Map<String, Object>> furtherStatus = (status) -> {};
    private CounterNames names = new CounterNames("node");
    private NodeAlerts alerts = new NodeAlerts();
    private Probes probes;
    private HttpPageServer pages;

    /** @param isHealthy called by the threads of the page. */
    public StatusPage(final StatusSettings settings, final Counters counters, final BooleanSupplier isHealthy)
    {
        this.settings = settings;
        this.counters = counters;
        this.isHealthy = isHealthy;
    }

    /** Adds a text to {@code /status}; the page's threads call the supplier. Call this before {@link #start}. */
    public StatusPage text(final String name, final Supplier<String> value)
    {
        texts.put(name, value);
        return this;
    }

    /**
     * Sets the supplier of the reason why the process is not healthy. Call this before {@link #start}.
     *
     * @param sentence called by the page's threads; returns a sentence, or null if there is no problem.
     */
    public StatusPage problem(final Supplier<String> sentence)
    {
        problem = sentence;
        return this;
    }

    /**
     * Adds metrics that are not counters. Call this before {@link #start}.
     *
     * @param writer called by the page's threads.
     */
    public StatusPage metrics(final Consumer<MetricsText> writer)
    {
        furtherMetrics = furtherMetrics.andThen(writer);
        return this;
    }

    /**
     * Enables queries. Call this before {@link #start}.
     *
     * @param handler called by the page's threads; returns the result, no bytes if the query is invalid, or null if
     *     there is no result at present.
     */
    public StatusPage queries(final UnaryOperator<byte[]> handler)
    {
        queries = handler;
        return this;
    }

    /**
     * Adds the page {@code /settings} with the settings of this process. Call this before {@link #start}.
     *
     * @param supplier called by the page's threads.
     */
    public StatusPage settings(final Supplier<List<SettingDescription>> supplier)
    {
        descriptions = supplier;
        return this;
    }

    /** Adds a page for a command, which is a POST request with a token. Call this before {@link #start}. */
    public StatusPage command(final String path, final PageHandler handler)
    {
        return command(path, 0, handler);
    }

    /** Adds a page for GET requests, which needs the token as {@code /status} does. Call this before the start. */
    public StatusPage page(final String path, final PageHandler handler)
    {
        commands.add((server) -> server.get(path, handler));
        return this;
    }

    /** Adds a command with a body of up to so many bytes. */
    public StatusPage command(final String path, final int bodyMax, final PageHandler handler)
    {
        commands.add((server) -> server.command(path, bodyMax, handler));
        return this;
    }

    /**
     * Adds the page {@code /replica}, which needs no token, so that replicas can recover from each other. Call this
     * before {@link #start}.
     *
     * @param names of the counters on the page.
     */
    public StatusPage replicaCounters(final List<String> names)
    {
        replicaCounters = names;
        return this;
    }

    /** Adds the pages of the probes, which need no token. Call this before {@link #start}. */
    public StatusPage probes(final Probes answers)
    {
        probes = answers;
        return this;
    }

    /** Adds the values that every kind of node has. Call this before {@link #start}. */
    public StatusPage node(final NodeMetrics node)
    {
        names = new CounterNames(node.kind());
        furtherStatus = node::addTo;
        return metrics(node::writeTo);
    }

    /** Adds the alerts and facts of the node. Call this before {@link #start}. */
    public StatusPage alerts(final NodeAlerts reported)
    {
        alerts = reported;
        return this;
    }

    /** Binds the port and accepts requests. */
    public StatusPage start()
    {
        if (settings.port() == 0)
        {
            return this;
        }
        final AccessToken token = settings.tokenFile().isEmpty() ?
            null : AccessToken.read(StatusSettings.TOKEN_FILE, Path.of(settings.tokenFile()));
        pages = new HttpPageServer(settings.host(), settings.port(), token).encryptedBy(settings.key())
            .requireKeyFor(this::needsKey)
            .get("/status", (request) -> PageReply.of(200, JSON_TYPE, status()))
            .get("/settings", (request) ->
                PageReply.of(200, JSON_TYPE, JSON.writeValueAsString(descriptions.get()) + "\n"))
            .scraped("/metrics", (request) -> PageReply.of(200, METRICS, metrics()))
            .getPublic("/certificates", (request) -> settings.key().certificates()
                .map((it) -> PageReply.of(200, it.pem())).orElseGet(() -> PageReply.of(404, "no key file\n")));
        if (probes != null)
        {
            pages.probe("/startedz", (request) -> probe("started", probes.startProblem()))
                .probe("/livez", (request) -> probe("live", probes.threadProblem()))
                .probe("/readyz", (request) -> probe("ready", probes.readinessProblem()))
                .probe("/stopsafe", (request) -> probe("safe", probes.stopProblem()));
        }
        if (queries != null)
        {
            pages.post("/query", QUERY_BYTES_MAX, (request) -> result(request.body()));
        }
        commands.forEach((command) -> command.accept(pages));
        if (!replicaCounters.isEmpty())
        {
            pages.getPublic("/replica", (request) -> PageReply.of(200, JSON_TYPE, replica()));
        }
        pages.start(counters.counter("http_refused_total", "HTTP requests refused or not finished in time")::increment);
        return this;
    }

    @Override
    public void close()
    {
        if (pages != null)
        {
            pages.close();
        }
    }

    /** Processes of release 0.5 send only the token, so it opens all pages until their upgrade is finalized. */
    private boolean needsKey(final String path)
    {
        return !path.equals("/status") && !path.equals("/metrics") && counters.featureLevel() != LEVEL_WITHOUT_KEYS;
    }

    private PageReply result(final byte[] query)
    {
        byte[] result = null;
        if (queryPermits.tryAcquire())
        {
            try
            {
                result = queries.apply(query);
            }
            finally
            {
                queryPermits.release();
            }
        }
        if (result == null)
        {
            return PageReply.of(503, "no result now; retry, or query another replica\n");
        }
        return result.length == 0 ? PageReply.of(400, "not a valid query\n") : new PageReply(200, MESSAGE, result);
    }

    private static PageReply probe(final String word, final String reason)
    {
        return reason == null ? PageReply.of(200, word + "\n") :
            PageReply.of(503, "not " + word + ": " + reason + "\n");
    }

    private String status() throws JsonProcessingException
    {
        final Map<String, Object> status = new LinkedHashMap<>();
        texts.forEach((name, value) -> status.put(name, value.get()));
        final String reason = problem.get();
        status.put("healthy", reason == null && isHealthy.getAsBoolean());
        if (reason != null)
        {
            status.put("problem", reason);
        }
        for (final Counters.NamedCounter entry : counters.entries())
        {
            status.put(entry.name(), entry.counter().get());
        }
        furtherStatus.accept(status);
        alerts.addTo(status);
        return JSON.writeValueAsString(status) + "\n";
    }

    private String replica() throws JsonProcessingException
    {
        final Map<String, Long> values = new LinkedHashMap<>();
        replicaCounters.forEach((name) -> values.put(name, counters.value(name)));
        return JSON.writeValueAsString(values) + "\n";
    }

    private String metrics()
    {
        final MetricsText text = new MetricsText();
        counters.writeTo(text, names);
        if (probes != null)
        {
            text.metric("muster_live", "0 while a thread hangs").add(probes.threadProblem() == null ? 1 : 0);
            text.metric("muster_ready", "1 while /readyz is 200").add(probes.readinessProblem() == null ? 1 : 0);
        }
        furtherMetrics.accept(text);
        alerts.writeTo(text);
        return text.toString();
    }
}
