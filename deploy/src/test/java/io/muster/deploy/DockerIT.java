package io.muster.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import org.agrona.SystemUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks the Dockerfile and the compose file without a container engine. */
@Tag("packages")
@Tag("clusterless")
class DockerIT
{
    @Test
    void shouldPassTheLinters(@TempDir final Path folder) throws IOException
    {
        Execution.assumeInstalled("npm");
        for (final String file : List.of("package.json", "package-lock.json"))
        {
            Files.copy(Path.of("lint", file), folder.resolve(file));
        }
        Execution.of("npm", "ci", "--prefix", folder.toString(), "--ignore-scripts", "--prefer-offline", "--no-audit")
            .requireSuccess();

        final String programs = folder + "/node_modules/.bin/";
        Execution.of(programs + "dockerfilelint", Archive.path("Dockerfile")).requireSuccess();
        Execution.of(programs + "dclint", "--max-warnings", "0", Archive.path("compose.yaml")).requireSuccess();
    }

    @Test
    void shouldCopyOnlyFilesThatTheBuilderReceives() throws IOException
    {
        final List<String> sources = Pattern.compile("(?m)^COPY (.+) \\S+$").matcher(Archive.text("Dockerfile"))
            .results().flatMap((match) -> Stream.of(match.group(1).split(" "))).toList();

        assertTrue(sources.containsAll(List.of("muster", "muster-service", "lib", "conf")), sources::toString);
        for (final String source : sources)
        {
            assertTrue(Files.exists(Archive.ROOT.resolve(source)), source);
            assertTrue(Archive.text(".dockerignore").contains("\n!" + source + "\n"), source);
        }
    }

    @Test
    void shouldHaveServicesThatTheProgramsAccept() throws IOException
    {
        final JsonNode compose = compose();
        final Set<Integer> ids = new HashSet<>();
        final PackagedProcess admin = processOf(compose.at("/services/admin"));
        for (final Map.Entry<String, JsonNode> entry : compose.get("services").properties())
        {
            if (!entry.getValue().has("entrypoint"))
            {
                final PackagedProcess process = processOf(entry.getValue());
                checkResources(process, entry.getValue());
                assertTrue(texts(entry.getValue().get("volumes")).contains("data:/var/lib/muster"), entry::getKey);
                checkAddresses(process, entry.getKey(), entry.getValue());
                if (!process.isAdmin())
                {
                    ids.add(process.number(process.isMaster() ? "master.memberId" : "node.id"));
                    process.checkKnownTo(admin, entry.getValue().at("/environment/MUSTER_NUMBER").asText());
                    assertEquals("compact", process.settings().get("node.threads"));
                }
            }
        }

        assertEquals(Set.of(0, 1, 2, 10, 11, 20, 21, 30, 40, 41), ids);
        assertEquals(ids.size(), admin.hosts().size());
    }

    @Test
    void shouldBackUpTheVolumeOfTheNodesForTheWebConsole() throws IOException
    {
        final JsonNode services = compose().get("services");
        final JsonNode service = services.get("backup");

        backup().checkInImage();
        backup().checkDirectories(processOf(services.get("world-0")), processOf(services.get("admin")));
        backup().checkRatings(processOf(services.get("match-0")));
        checkResources(processOf(services.get("master-0")), service);
        assertEquals(services.at("/master-0/environment/MUSTER_MEMBERS"), service.at("/environment/MUSTER_MEMBERS"));
        assertEquals(services.at("/world-0/volumes"), service.get("volumes"));
        assertEquals("3600", backup().option("--every"));
    }

    @Test
    void shouldLimitTheLogOfEachServiceThatKeepsRunning() throws IOException
    {
        final List<String> unlimited = compose().get("services").propertyStream()
            .filter((service) -> service.getValue().at("/logging/options/max-size").isMissingNode())
            .map(Map.Entry::getKey).toList();

        assertEquals(List.of("secrets"), unlimited);
    }

    static PackagedBackup backup() throws IOException
    {
        final JsonNode service = compose().at("/services/backup");
        return new PackagedBackup(
            Stream.of("entrypoint", "command").flatMap((key) -> texts(service.get(key)).stream()).toList());
    }

    private static JsonNode compose() throws IOException
    {
        return new ObjectMapper().valueToTree(new Yaml().load(Archive.text("compose.yaml")));
    }

    private static PackagedProcess processOf(final JsonNode service) throws IOException
    {
        final Map<String, String> environment = new HashMap<>();
        service.get("environment").forEachEntry((name, value) -> environment.put(name, value.asText()));
        return PackagedProcess.of(environment, texts(service.get("command")));
    }

    private static void checkResources(final PackagedProcess process, final JsonNode service) throws IOException
    {
        process.checkMemory(
            SystemUtil.parseSize("mem_limit", service.get("mem_limit").asText()),
            SystemUtil.parseSize("shm_size", service.get("shm_size").asText()));
        for (final Path path : process.mountedPaths())
        {
            assertTrue(texts(service.get("volumes")).stream().anyMatch((it) -> path.startsWith(it.split(":")[1])),
                "no volume for " + path);
        }
    }

    private static void checkAddresses(final PackagedProcess process, final String name, final JsonNode service)
    {
        final List<String> check = texts(service.at("/healthcheck/test"));
        if (process.isAdmin())
        {
            assertTrue(check.contains("true < /dev/tcp/127.0.0.1/" + process.httpPort()), name);
        }
        else
        {
            assertEquals(name, process.settings().get("node.statusHost"));
            assertTrue(check.contains("http://" + name + ":" + process.httpPort() + "/readyz"), name);
        }
        final List<String> ports =
            Stream.of("admin.port", "session.tcpPort", "session.webSocketPort").filter(process.settings()::containsKey)
            .map(process::number).map((port) -> "127.0.0.1:" + port + ":" + port).toList();
        final Stream<String> udp = "true".equals(process.settings().get("session.datagrams")) ?
            Stream.of(ports.get(1) + "/udp") : Stream.empty();
        assertEquals(Stream.concat(ports.stream(), udp).toList(), texts(service.path("ports")));
    }

    private static List<String> texts(final JsonNode array)
    {
        return array.valueStream().map(JsonNode::asText).toList();
    }
}
