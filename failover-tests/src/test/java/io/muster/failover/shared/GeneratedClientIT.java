package io.muster.failover.shared;

import io.muster.client.request.InstanceOptions;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestPlayer;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.node.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** A public generator makes a client of the served contract. That client refuses fields and types that it lacks. */
@Tag("operators")
class GeneratedClientIT
{
    private static final Path TOOLS = Path.of("target/generator").toAbsolutePath();
    private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");
    private static final String SERVICE = """
        package games;
        import io.muster.game.service.*;
        @Service class Shop {
            @Callable int deliver(Call call, int gems) { call.grant("gems", gems); return gems; }
        }
        """;

    @Test
    void shouldReadAndChangeAClusterWithTypedRecords() throws IOException
    {
        try (SharedCluster cluster = new SharedCluster())
        {
            final Operator operator = cluster.operator;
            final Path folder = operator.folder();
            Files.writeString(folder.resolve("api.json"), operator.awaitApi().get("/v1/openapi.json").toString());
            final String classPath = build(folder);
            StudioProject.in(folder).write("src/main/java/games/Shop.java", SERVICE);
            operator.run("deploy counter --force");
            operator.run("bots --game arena --game connect-four --profile social --players 8 --readers 0 --seconds 10");
            final TestPlayer cody = cluster.players.login("cody");
            cody.player().rooms().create(Puppet.NAME,
                InstanceOptions.DEFAULT.parameters("throw no map".getBytes(UTF_8)));
            cluster.players.await(() -> !operator.awaitApi().get("/v1/crashes").path("items").isEmpty(), cody);
            final TestPlayer dora = cluster.players.login("dora");
            dora.player().rooms().create(StudioProject.GAME);
            cluster.players.await(dora::isSeated, dora);

            final MusterProcess backend = MusterProcess.start(folder, List.of(BIN.resolve("java").toString(), "-ea",
                "-cp", classPath, "Backend", LocalAdminApi.url(folder.resolve("data")),
                LocalAdminApi.tokenFile(folder.resolve("data")).toString()));

            Await.until(Operator.COMMAND_S, backend::text, () ->
            {
                cluster.players.await(() -> true, cody, dora);
                return !backend.process().isAlive();
            });
            assertEquals(0, backend.exitStatus(), backend::text);
        }
    }

    /** Generates and compiles the client with the program that uses it. Returns their class path. */
    private static String build(final Path folder) throws IOException
    {
        run(folder, List.of(BIN.resolve("java").toString(), "-XX:TieredStopAtLevel=1", "-jar",
            TOOLS.resolve("openapi-generator-cli.jar").toString(), "generate", "-g", "java", "--library", "native",
            "-i", "api.json", "-o", "client",
            "-p", "openApiNullable=false,useJakartaEe=true,containerDefaultToNull=true"));
        final String classPath = String.join(File.pathSeparator, "classes",
            TOOLS.resolve("jackson-datatype-jsr310.jar").toString(),
            TOOLS.resolve("jakarta.annotation-api.jar").toString(), System.getProperty("java.class.path"));
        Files.writeString(folder.resolve("Backend.java"), Files.readString(Path.of("src/test/resources/backend.txt")));
        run(folder, List.of(BIN.resolve("javac").toString(), "-proc:none", "-d", "classes", "-cp", classPath,
            "-sourcepath", "client/src/main/java", "Backend.java"));
        return classPath;
    }

    private static void run(final Path folder, final List<String> command)
    {
        final MusterProcess process = MusterProcess.start(folder, command).awaitEnd(Operator.COMMAND_S);
        assertEquals(0, process.exitStatus(), process::text);
    }
}
