package io.muster.failover.monitoring;

import io.muster.bots.PlayerSimulationSettings;
import io.muster.client.SessionNode;
import io.muster.codecs.RefusalCode;
import io.muster.console.load.PlayerSimulationThread;
import io.muster.failover.MusterProcess;
import io.muster.node.metrics.RareRefusals;
import io.muster.node.status.AccessToken;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.ProcessKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The metrics, the board and the alerts, checked by the tools of Prometheus. */
@Tag("packages")
class MonitoringIT
{
    private static final String FIRING = "ALERTS{alertstate='firing',alertname=~";
    private static final String CLEARED =
        "absent(" + FIRING + "'MusterUp|MusterMemberDown|MusterNoLeader|MusterNotReleased'})";

    @TempDir
    private Path folder;

    @Test
    void shouldPassTheTestsOfTheRules()
    {
        MusterProcess.assumeInstalled("promtool");
        promtool("check rules --lint-fatal alerts.yml");
        promtool("test rules alerts-test.yml alerts-days-test.yml");
    }

    @Test
    void shouldHaveARunbookForEachAlert() throws IOException
    {
        final List<String> headings = matches("(?m)^### (\\w+)$", Files.readString(MonitoringFiles.PAGE));

        assertEquals(headings, matches("alert: (\\w+)", MonitoringFiles.rules()));
        assertEquals(headings, matches("runbook: docs/operating/monitoring.md#(\\w+)", MonitoringFiles.rules()));
    }

    private static List<String> matches(final String pattern, final String text)
    {
        return Pattern.compile(pattern).matcher(text).results().map((it) -> it.group(1).toLowerCase(Locale.ROOT))
            .distinct().toList();
    }

    @Test
    void shouldScrapeEveryNamedMetricAndAlertWhileMastersAreDown() throws IOException
    {
        MusterProcess.assumeInstalled("prometheus");
        // Only the nodes of a region measure their link.
        final ClusterPlan plan = ClusterPlan.temporary().withAllKinds().capturing().inRegions("home", "home")
            .with(ProcessKind.SESSION, "node.log", "json");
        try (LocalCluster cluster = new LocalCluster(plan, true))
        {
            cluster.start();
            try (AdminProcess admin = new AdminProcess(folder, plan);
                PrometheusServer prometheus = new PrometheusServer(folder, plan, admin.port()))
            {
                measurePlayers(cluster, prometheus);
                guessTokens(admin, prometheus);
                expectEveryNamedMetric(prometheus);
                for (final ProcessKind kind : ProcessKind.values())
                {
                    lint(prometheus, plan, cluster.node(kind, 1).spec().statusPort());
                }
                lint(prometheus, plan, admin.port());
                killLeaders(cluster, prometheus);
                assertFalse(prometheus.log().contains("Evaluating rule failed"), prometheus::log);
            }
        }
    }

    private static void expectEveryNamedMetric(final PrometheusServer prometheus) throws IOException
    {
        for (final String selector : MonitoringFiles.selectors(false))
        {
            if (selector.matches("muster_alert\\{.*") && !selector.matches(".*MusterDiskLow.*"))
            {
                // Only a server or a process with a certificate has these series.
                continue;
            }
            // The page names histograms without the suffixes of their samples.
            prometheus.await(selector.endsWith("_seconds") ? selector + " or " + selector + "_count" :
                withoutRareCodes(selector));
        }
        // The admin process has found no backup.
        for (final String selector : MonitoringFiles.selectors(true))
        {
            prometheus.await(selector + " == 0");
        }
        prometheus.await("ALERTS{alertname='MusterBackupOld',cluster='local'}");
        for (final String query : MonitoringFiles.boardQueries())
        {
            prometheus.query(query);
            if (!query.contains("muster_backup_"))
            {
                // Some panels hide series that are 0.
                prometheus.await(query.replace("> 0", ">= 0"));
            }
        }
    }

    /** The series of a rare code begin with its first refusal, so only the metric and the names can be checked. */
    private static String withoutRareCodes(final String selector)
    {
        final Matcher codes = Pattern.compile("(\\w+_refusals_total)\\{\\s*code=~\"([A-Z_|]+)\"}").matcher(selector);
        return codes.matches() && Stream.of(codes.group(2).split("\\|")).map(RefusalCode::valueOf)
            .allMatch(RareRefusals::has) ? codes.group(1) : selector;
    }

    private static void guessTokens(final AdminProcess admin, final PrometheusServer prometheus)
    {
        prometheus.await("muster_logins_failed_total == 0");
        for (int i = 0; i < 30; i++)
        {
            final URI page = URI.create("http://127.0.0.1:" + admin.port() + (i < 3 ? "/v1/cluster" : "/metrics"));
            assertEquals(401, prometheus.send(HttpRequest.newBuilder(page).header("Authorization", "Bearer guess"))
                .statusCode());
        }
        prometheus.await("muster_logins_failed_total == 30 and on () " + FIRING + "'MusterLogins'}");
        assertEquals(30, admin.audit().lines().filter((line) -> line.startsWith("{\"audit\":\"refused\"")).count());
    }

    private static void measurePlayers(final LocalCluster cluster, final PrometheusServer prometheus)
    {
        final PlayerSimulationSettings settings = new PlayerSimulationSettings();
        settings.sessionNodes = cluster.playerEndpoints().stream().map(SessionNode::of).toList();
        settings.players = 10;
        try (PlayerSimulationThread players = new PlayerSimulationThread(settings))
        {
            players.start();
            prometheus.await("sum(muster_session_logins_total + muster_session_resumes_total) >= 10");
            prometheus.await("muster_session_logins_total > 0 and on () muster_game_type_instances > 0");
            prometheus.await("muster_master_records{table='users'} >= 10");
            prometheus.await("sum(muster_commands_total{command='UserEnter'}) >= 10");
            prometheus.await("aeron_cluster_role == 2 and muster_master_is_leader == 1");
            Stream.of("control", "query", "disk_sync", "game_tick", "game_tick_lateness")
                .forEach((name) -> prometheus.await("muster_" + name + "_seconds_sum > 0"));
        }
    }

    private static void killLeaders(final LocalCluster cluster, final PrometheusServer prometheus)
    {
        prometheus.await(FIRING + "'Watchdog'} and on () " + CLEARED);
        final LocalNode first = cluster.awaitLeader();
        cluster.kill(first);
        prometheus.await(FIRING + "'MusterUp',node='" + first.name() + "'}");
        prometheus.await(FIRING + "'MusterMemberDown'}");

        final LocalNode second = cluster.awaitLeaderOtherThan(first);
        cluster.kill(second);
        prometheus.await(FIRING + "'MusterNoLeader'}");

        cluster.restart(first);
        cluster.restart(second);
        prometheus.await(CLEARED);
        prometheus.await("muster_master_elections_total{cause='other'} >= 2");
    }

    private void lint(final PrometheusServer prometheus, final ClusterPlan plan, final int port) throws IOException
    {
        final String metrics = prometheus.get(
            HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/metrics"))
            .header("Authorization", AccessToken.read("token", plan.statusTokenFile()).header()));
        promtool("check metrics < '" + Files.writeString(folder.resolve("metrics.txt"), metrics) + "'");
        final List<String> series = metrics.lines().filter((line) -> !line.startsWith("#"))
            .map((line) -> line.substring(0, line.lastIndexOf(' '))).toList();
        assertEquals(series.stream().distinct().toList(), series);
        assertTrue(series.size() < 600, series.size() + " series");
        assertEquals(List.of(), matches("(digest|[{,](instance|user)=)", series.toString()));
    }

    private void promtool(final String arguments)
    {
        final MusterProcess run = MusterProcess.start(folder,
            List.of("sh", "-c", "cd \"$0\" && promtool " + arguments, MonitoringFiles.DIR.toString())).awaitEnd(120);
        assertEquals(0, run.exitStatus(), run::text);
    }
}
