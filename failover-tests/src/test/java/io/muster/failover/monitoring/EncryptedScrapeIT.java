package io.muster.failover.monitoring;

import io.muster.failover.MusterProcess;
import io.muster.node.disk.DurableFiles;
import io.muster.node.key.PageKey;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.AccessToken;
import io.muster.node.status.Counters;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.StatusPage;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Prometheus verifies status pages with the lines for TLS that its file in the repository has as comments. */
@Tag("packages")
class EncryptedScrapeIT
{
    private static final String OLD = "0a".repeat(32) + "\n";
    private static final String NEW = "0b".repeat(32) + "\n";
    private static final String FOREIGN = "0c".repeat(32) + "\n";

    private final List<StatusPage> pages = new ArrayList<>();

    @TempDir
    private Path folder;

    @Test
    void shouldScrapeThePagesOfBothSecretsOfAReplacementAndNoOther() throws IOException
    {
        MusterProcess.assumeInstalled("prometheus");
        DurableFiles.writeSecret(folder.resolve("status.token"), AccessToken.random().value());
        try (PortBlock ports = PortBlock.claim())
        {
            final String targets = serve("old", ports.port(0), OLD + NEW) + serve("new", ports.port(1), NEW + OLD) +
                serve("foreign", ports.port(2), FOREIGN);
            Files.write(folder.resolve("muster.pem"), HttpCaller.of(60_000)
                .send("http://127.0.0.1:" + ports.port(0) + "/certificates", Map.of(), null).body());
            final String config = Files.readString(MonitoringFiles.DIR.resolve("prometheus.yml"))
                .replaceAll("# (scheme|tls_config):", "$1:").replace("../../data/conf/", "")
                .replaceFirst("(?s)(?<=static_configs:\n).*", targets);

            try (PrometheusServer prometheus = new PrometheusServer(folder, config))
            {
                prometheus.await("up{node='old'} == 1");
                prometheus.await("up{node='new'} == 1");
                prometheus.await("up{node='foreign'} == 0");
            }
        }
        finally
        {
            pages.forEach(StatusPage::close);
        }
    }

    /** Starts a page, and returns its line for the list of targets. */
    private String serve(final String name, final int port, final String secrets) throws IOException
    {
        DurableFiles.writeSecret(folder.resolve(name), secrets + "encryption = require\n");
        final StatusSettings settings = new StatusSettings(
            "127.0.0.1", port, folder.resolve("status.token").toString(), PageKey.of(folder.resolve(name)));
        pages.add(new StatusPage(settings, new Counters(), () -> true).start());
        return "      - {targets: ['127.0.0.1:" + port + "'], labels: {node: " + name + "}}\n";
    }
}
