package io.muster.server;

import io.muster.node.disk.ScratchDirectory;
import io.muster.node.key.PageKey;
import io.muster.node.machine.Endpoint;
import io.muster.node.settings.Settings;
import io.muster.node.settings.StatusSettings;
import io.muster.node.text.JarList;
import io.muster.operations.local.HostsFile;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.local.ServerPlan;
import io.muster.server.acme.AcmeSettings;
import io.muster.server.disk.BudgetSettings;
import io.muster.session.gateway.GatewaySettings;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The settings of each node of a server, from the one settings file. A given value counts for all nodes that have the
 * setting. The plan fixes the ids, the files and the ports between the nodes.
 */
final class ServerSettings
{
    /** Limits for a game of some thousand players at a time, and buffers to match. Tables grow with their contents. */
    private static final Map<String, String> DEFAULTS = Map.ofEntries(
        Map.entry("master.usersMax", "50000"),
        Map.entry("master.instancesMax", "20000"),
        Map.entry("master.standbysMax", "20000"),
        Map.entry("master.nodesMax", "64"),
        Map.entry("master.partiesMax", "20000"),
        Map.entry("master.guildsMax", "10000"),
        Map.entry("master.guildMembersMax", "200000"),
        Map.entry("master.scoresMax", "500000"),
        Map.entry("master.blocksMax", "200000"),
        Map.entry("master.mutesMax", "10000"),
        Map.entry("master.feedMax", "65536"),
        Map.entry("master.logTerm", "1m"),
        Map.entry("session.connectionsMax", "10000"),
        Map.entry("session.datagrams", "true"),
        Map.entry("game.packetRing", "1m"),
        Map.entry("game.eventRing", "1m"),
        Map.entry("match.ticketsMax", "20000"),
        Map.entry("capture.ring", "2m"),
        Map.entry("capture.max", "512m"),
        Map.entry("capture.compress", "true"),
        Map.entry("node.threads", "compact"),
        Map.entry("readApi.host", "127.0.0.1"));
    /** The server itself reads these. Its nodes get the values of the plan. */
    private static final Set<String> OF_SERVER =
        Set.of("master.members", "master.memberId", "node.statusHost", "node.statusPort");
    private static final int ADDRESS_CONNECTIONS_MAX = 1_000;
    private static final String MTU = "node.mtu";
    private static final String JARS = "game.jars";
    private static final String SAMPLES = "game.samples";

    final ServerPlan plan;
    final StatusSettings status;
    final List<Path> furtherJars;
    final Optional<AcmeSettings> acme;
    final Map<String, String> ownDefaults;

    private final Settings given;
    private final Map<String, String> defaults = new HashMap<>(DEFAULTS);
    private final boolean isCapturing;
    private final String jars;
    private final Path buffers;

    ServerSettings(final Settings given, final ServerOptions options)
    {
        this.given = given;
        final int memberId = given.count("master.memberId", 0, 0, 9_999, "id of this server in master.members");
        plan = new ServerPlan(options.data(), given.commaSeparated("master.members",
            memberId + "=127.0.0.1:" + options.firstPort(), "id=host:firstPort of each server"), memberId);
        ScratchDirectory.keepIn(plan.data().resolve("tmp"));
        buffers = ServerBuffers.folder(plan.node(ProcessKind.MASTER).aeron().getParent(), plan.data());
        status = new StatusSettings(
            Endpoint.withoutBrackets(given.text("node.statusHost", "127.0.0.1", "address of the server's probes")),
            given.count("node.statusPort", plan.statusPort(), 1, 65_535, "HTTP port of the probes and of /metrics"),
            plan.statusTokenFile().toString(),
            PageKey.beside(plan.statusTokenFile()));
        isCapturing = given.flag("server.capture", true, "record the messages of players and the calls of games");
        furtherJars = JarList.of(given.jars(JARS, "jars with games, beside those of the project"));
        jars = withFurther(options.project().jars());

        // The log keeps the packet size of its first start, which differs in the data of an earlier `dev`.
        final Path earlier = plan.node(ProcessKind.MASTER).config();
        defaults.put(MTU, Settings.of(Files.exists(earlier) ? earlier : null, Map.of()).text(MTU, "1408", ""));
        defaults.put("master.witness", String.valueOf(plan.serverCount() > 1));
        defaults.put("session.tcpHost", plan.node(ProcessKind.SESSION).host());
        defaults.put("session.addressConnectionsMax",
            String.valueOf(Math.min(ADDRESS_CONNECTIONS_MAX, GatewaySettings.connectionsMaxOf(ofServer()))));
        defaults.put("admin.port", String.valueOf(plan.ports().adminPort()));
        defaults.put("admin.backupDir", plan.data().resolve("backups").toString());
        // Once a start has deployed the project, its queues come and go only with versions.
        final boolean runsSamples = given.flag(SAMPLES, false, "run the sample games while there is no project");
        defaults.put(SAMPLES, String.valueOf(runsSamples));
        options.project().queues().or(() -> runsSamples ? Optional.empty() : Optional.of(""))
            .ifPresent((queues) -> defaults.put("match.queueDir", Files.exists(deployments()) ? "" : queues));
        ownDefaults = ServerDirectory.ownDefaults(plan, BudgetSettings.diskMaxOf(given) > 0);
        defaults.putAll(ownDefaults);
        acme = AcmeSettings.of(given, plan.data(), plan.serverCount());
        acme.map(AcmeSettings::defaults).ifPresent(defaults::putAll);
        defaults.putAll(options.defaults());
    }

    /** Returns the file with the versions that the starts of this server have deployed. */
    Path deployments()
    {
        return plan.masterDir().resolve("deployed.txt");
    }

    /** Returns the settings of a node. */
    Settings of(final ProcessKind kind)
    {
        return of(kind, Map.of());
    }

    /** Returns the settings of a game node. */
    Settings ofGame(final List<Path> projectJars, final Map<String, String> overrides)
    {
        final Map<String, String> fixed = new HashMap<>(overrides);
        fixed.put(JARS, withFurther(projectJars));
        return of(ProcessKind.GAME, fixed);
    }

    private String withFurther(final List<Path> projectJars)
    {
        return JarList.textOf(Stream.concat(projectJars.stream(), furtherJars.stream()).toList());
    }

    /** Returns the settings of a game node that loads no jar, since that of a project may not be built yet. */
    Settings ofGameWithoutJars()
    {
        given.commaSeparated("game.types", "", "game types that the server runs; empty: all");
        return of(ProcessKind.GAME, Map.of(JARS, "", "game.types", ""));
    }

    private Settings of(final ProcessKind kind, final Map<String, String> further)
    {
        final Map<String, String> fixed = plan.settings(kind);
        final Map<String, String> ofKind = new HashMap<>(defaults);
        fixed.remove("session.playerHost");
        final Path aeron = plan.node(kind == ProcessKind.MASTER ? kind : ProcessKind.SESSION).aeron();
        fixed.put("node.aeronDir", buffers.resolve(aeron.getFileName()).toString());
        if (plan.serverCount() > 1)
        {
            // Each server would have a store of its own, so these have no default.
            fixed.keySet().removeAll(List.of("store.url", "accounts.url"));
        }
        List.copyOf(fixed.keySet()).stream().filter(ServerPlan::isChangeable)
            .forEach((name) -> ofKind.putIfAbsent(name, fixed.remove(name)));
        fixed.computeIfPresent("capture.dir", (name, dir) -> isCapturing ? dir : "");
        rejectGiven(fixed);
        fixed.putAll(further);
        return given.part(fixed, ofKind);
    }

    /** Returns the settings of the admin API. */
    Settings ofAdmin()
    {
        final Map<String, String> fixed = new HashMap<>(Map.of(
            "admin.tokenFile", plan.adminTokenFile().toString(),
            "admin.tokensFile", plan.adminTokenFile().resolveSibling("admin.tokens").toString(),
            "admin.dataDir", plan.data().toString(),
            "admin.timelineFile", plan.data().resolve("timeline.json").toString(),
            "admin.gameJars", jars,
            "master.members", plan.settings(ProcessKind.MASTER).get("master.members"),
            "node.statusTokenFile", plan.statusTokenFile().toString()));
        Stream.of("node.clusterKeyFile", "session.keyFile")
            .forEach((secret) -> fixed.put(secret, plan.settings(ProcessKind.SESSION).get(secret)));
        rejectGiven(fixed);
        final Map<String, String> ofAdmin = new HashMap<>(defaults);
        ofAdmin.put("admin.hostsFile", HostsFile.in(plan.data()).toString());
        return given.part(fixed, ofAdmin);
    }

    /** Returns the settings of the server's own tasks. */
    Settings ofServer()
    {
        return given.part(Map.of(), defaults);
    }

    private void rejectGiven(final Map<String, String> fixed)
    {
        fixed.keySet().stream().filter((name) -> !OF_SERVER.contains(name)).forEach((name) -> given.rejectGiven(name,
            "a server chooses the ids, the files and the inner ports of its nodes; see --data and --first-port"));
    }
}
