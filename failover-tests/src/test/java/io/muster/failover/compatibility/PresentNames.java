package io.muster.failover.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.admin.AdminServer;
import io.muster.console.Muster;
import io.muster.node.Await;
import io.muster.node.NodeProgram;
import io.muster.node.log.LogFormat;
import io.muster.node.process.Node;
import io.muster.node.settings.Settings;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.world.stream.EventType;
import io.muster.world.web.ReadApiServer;
import org.agrona.CloseHelper;
import org.yaml.snakeyaml.Yaml;
import picocli.CommandLine;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

/**
 * Collects the names that this build offers to operators. It starts one node of each kind in this process and reads
 * their pages at once: it waits for no election and no registration.
 */
final class PresentNames
{
    private static final Pattern METRIC = Pattern.compile("(?m)^# TYPE (\\S+)");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String SCHEMA = "/content/application~1json/schema";
    private static final int MASTER_STATUS_PORT = 7;
    private static final int FIRST_STATUS_PORT = 20;

    private final NameList names = new NameList();

    private PresentNames()
    {
    }

    /** @param folder for the files of the nodes. */
    static NameList collect(final Path folder) throws IOException, ReflectiveOperationException
    {
        final PresentNames present = new PresentNames();
        present.addCommand("muster", Muster.commandLine(true));
        present.addAdmin();
        try (InputStream in = ReadApiServer.class.getResourceAsStream("openapi.json"))
        {
            present.addApi("read-api", JSON.readTree(in));
        }
        Stream.of(EventType.values())
            .forEach((event) -> event.fields().forEach((field) -> present.names.add("event " + event.type(), field)));
        final List<Node> nodes = new ArrayList<>();
        final Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
        try (PortBlock ports = PortBlock.claim())
        {
            try
            {
                for (final ProcessKind kind : ProcessKind.values())
                {
                    present.addNode(kind, Files.createDirectory(folder.resolve(kind.word())), ports, nodes);
                }
            }
            finally
            {
                CloseHelper.closeAll(nodes);
                Thread.setDefaultUncaughtExceptionHandler(handler); // A master installs its own.
            }
        }
        return present.names;
    }

    private void addCommand(final String path, final CommandLine command)
    {
        command.getCommandSpec().optionsMap().keySet().stream().filter((flag) -> !flag.matches("-h|-V|--help"))
            .forEach((flag) -> names.add("flag " + path, flag));
        command.getCommandSpec().negatedOptionsMap().keySet().forEach((flag) -> names.add("flag " + path, flag));
        command.getSubcommands().forEach((name, subcommand) ->
        {
            names.add("command " + path, name);
            addCommand(path + " " + name, subcommand);
        });
    }

    private void addAdmin() throws IOException
    {
        final StringWriter settings = new StringWriter();
        Muster.run(new PrintWriter(settings), new PrintWriter(System.err), "admin", "--print-settings");
        settings.toString().lines().forEach((line) -> names.add("setting admin", line.split(" ")[0]));
        try (InputStream in = AdminServer.class.getResourceAsStream("openapi.yaml"))
        {
            addApi("admin", JSON.valueToTree(new Yaml().<Object>load(in)));
        }
    }

    private void addApi(final String owner, final JsonNode api)
    {
        api.path("paths").properties().forEach((path) -> path.getValue().properties().forEach((method) ->
            addRoute(api, owner + " " + method.getKey().toUpperCase(Locale.ROOT), path.getKey(), method.getValue())));
        api.at("/components/schemas").properties().forEach((schema) -> schema.getValue()
            .findValues("properties").forEach((fields) -> fields.fieldNames()
            .forEachRemaining((field) -> names.add("field " + owner + " " + schema.getKey(), field))));
    }

    /** Adds a route with the parameters and the fields of the body that a caller may send. */
    private void addRoute(final JsonNode api, final String ownerAndMethod, final String path, final JsonNode operation)
    {
        final String subject = "parameter " + ownerAndMethod + " " + path;
        names.add("route " + ownerAndMethod, path);
        operation.path("parameters").forEach((it) -> names.add(subject, resolve(api, it).path("name").asText()));
        resolve(api, resolve(api, operation.path("requestBody")).at(SCHEMA))
            .path("properties").fieldNames().forEachRemaining((field) -> names.add(subject, field));
    }

    private static JsonNode resolve(final JsonNode api, final JsonNode node)
    {
        return node.has("$ref") ? api.at(node.get("$ref").asText().substring(1)) : node;
    }

    private void addNode(final ProcessKind kind, final Path dir, final PortBlock ports, final List<Node> nodes)
        throws IOException, ReflectiveOperationException
    {
        final int port = ports.port(kind == ProcessKind.MASTER ? MASTER_STATUS_PORT : FIRST_STATUS_PORT + nodes.size());
        final Settings settings = Settings.of(null, settingsOf(kind, dir, ports.port(0), port));
        LogFormat.of(settings);
        final Node node = (Node)Class.forName(NodeProgram.of(kind.word()).mainClass())
            .getConstructor(Settings.class).newInstance(settings);
        nodes.add(0, node);
        node.start(Throwable::printStackTrace);
        // A master starts its consensus module on another thread, and lacks that module's metrics until then.
        Await.until(240, () -> "a leader", () -> kind != ProcessKind.MASTER ||
            assertDoesNotThrow(() -> JSON.readTree(call(port, "GET", "/status")))
            .get("role").asText().equals("leader"));

        settings.describe().forEach((setting) -> names.add("setting " + kind.word(), setting.name()));
        JSON.readTree(call(port, "GET", "/status")).fieldNames()
            .forEachRemaining((field) -> names.add("status " + kind.word(), field));
        addMetrics("metric all", call(port, "GET", "/metrics"));
        // The refusal of an unknown page lists all pages, and that of a wrong method names the right method.
        for (final String path : call(port, "GET", "/unknown").strip().split("[:,] "))
        {
            if (path.startsWith("/"))
            {
                names.add("route " + kind.word() + call(port, "DELETE", path).strip().replace("only", ""), path);
            }
        }
    }

    /** A node reads only its own settings of these. */
    private static Map<String, String> settingsOf(
        final ProcessKind kind, final Path dir, final int masterPort, final int statusPort) throws IOException
    {
        final Path keys = Files.writeString(dir.resolve("keys"), "00".repeat(32) + "\n");
        Files.setPosixFilePermissions(keys, PosixFilePermissions.fromString("rw-------"));
        final Map<String, String> settings = new HashMap<>(Map.of(
            "master.members", "0=127.0.0.1:" + masterPort, "master.dir", dir.resolve("log").toString(),
            "master.witness", "false", "master.usersMax", "1000", "master.instancesMax", "100",
            "session.keyFile", keys.toString(), "session.tcpPort", "0", "session.webSocketPort", "0",
            "capture.dir", dir.resolve("capture").toString(), "capture.diskMin", "0"));
        settings.put("game.spoolDir", dir.resolve("spool").toString());
        settings.put("store.url", "sqlite:" + dir.resolve("store.db"));
        settings.put("accounts.url", "sqlite:" + dir.resolve("accounts.db"));
        if (kind != ProcessKind.MASTER)
        {
            settings.put("node.id", Integer.toString(kind.ordinal()));
            settings.put("node.statusPort", Integer.toString(statusPort));
        }
        return settings;
    }

    private void addMetrics(final String subject, final String page)
    {
        METRIC.matcher(page).results().forEach((metric) -> names.add(subject, metric.group(1)));
    }

    private static String call(final int port, final String method, final String path) throws IOException
    {
        final HttpURLConnection http =
            (HttpURLConnection)URI.create("http://127.0.0.1:" + port + path).toURL().openConnection();
        http.setRequestMethod(method);
        try (InputStream in = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream())
        {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
