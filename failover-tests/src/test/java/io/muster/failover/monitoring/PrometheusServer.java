package io.muster.failover.monitoring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.NodeSpec;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A real Prometheus with the configuration and rules of the repository. Only its targets and its times differ. */
final class PrometheusServer implements AutoCloseable
{
    private static final int WAIT_S = 60;
    private static final Pattern ADDRESS = Pattern.compile("Listening on\" address=(\\S+)");

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final MusterProcess server;

    PrometheusServer(final Path folder, final ClusterPlan plan, final int adminPort) throws IOException
    {
        this(folder, configOf(plan, adminPort));
    }

    PrometheusServer(final Path folder, final String config) throws IOException
    {
        Files.writeString(folder.resolve("prometheus.yml"), config.replace(": 5s", ": 1s"));
        Files.writeString(
            folder.resolve("alerts.yml"), MonitoringFiles.rules().replaceAll("for: (15s|1m|2m)\n", "for: 0s\n"));
        server = MusterProcess.start(folder, List.of("prometheus", "--config.file=" + folder.resolve("prometheus.yml"),
            "--storage.tsdb.path=" + folder.resolve("samples"), "--web.listen-address=127.0.0.1:0"));
    }

    private static String configOf(final ClusterPlan plan, final int adminPort) throws IOException
    {
        String config = Files.readString(MonitoringFiles.DIR.resolve("prometheus.yml"))
            .replace("../../data/conf/status.token", plan.statusTokenFile().toString())
            .replace(":20090", ":" + adminPort);
        for (final NodeSpec node : plan.nodes())
        {
            config = config.replaceFirst(":\\d+(?='.*node: " + node.name() + ")", ":" + node.statusPort());
        }
        return config;
    }

    /** Waits until a query has a result. */
    void await(final String query)
    {
        Await.until(WAIT_S, () -> query + "; alerts: " + query("ALERTS"), () ->
        {
            final boolean isEmpty = query(query).isEmpty();
            // Faster polls would take the processor from the cluster.
            Await.delay(isEmpty ? 100 : 0);
            return !isEmpty;
        });
    }

    /** Returns the samples of a query, which must be valid. */
    JsonNode query(final String query)
    {
        Await.until(WAIT_S, server::text,
            () -> server.err().contains("Server is ready") && ADDRESS.matcher(server.err()).find());
        final String address = ADDRESS.matcher(server.err()).results().findFirst().orElseThrow().group(1);
        final String reply = get(HttpRequest.newBuilder(URI.create(
            "http://" + address + "/api/v1/query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))));
        return assertDoesNotThrow(() -> new ObjectMapper().readTree(reply)).at("/data/result");
    }

    String get(final HttpRequest.Builder request)
    {
        final HttpResponse<String> reply = send(request);
        assertEquals(200, reply.statusCode(), () -> reply.uri() + ": " + reply.body());
        return reply.body();
    }

    HttpResponse<String> send(final HttpRequest.Builder request)
    {
        return http.sendAsync(
            request.timeout(Duration.ofSeconds(WAIT_S)).build(), HttpResponse.BodyHandlers.ofString()).join();
    }

    String log()
    {
        return server.err();
    }

    @Override
    public void close()
    {
        server.process().destroyForcibly().onExit().join();
    }
}
