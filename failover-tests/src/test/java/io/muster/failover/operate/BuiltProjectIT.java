package io.muster.failover.operate;

import io.muster.node.Await;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.operations.local.PortBlock;
import io.muster.server.project.Project;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A folder with a jar under {@code muster serve}, as systemd runs it. */
@Tag("operators")
@Tag("server")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class BuiltProjectIT
{
    private static final String RELEASE = "Acme,Inc/release";
    private static final String QUEUE = """
        # Two players.
        {"game": "counter", "timeoutSeconds": 71,
            "ruleSet": {"ruleLanguageVersion": "1.0", "teams": [{"name": "all", "minPlayers": 2, "maxPlayers": 2}]}}
        """;

    private final PortBlock ports = PortBlock.claim();
    private final String options = "--first-port " + ports.port(0) + " --set server.backupInterval=0s " + RELEASE;

    @TempDir
    private Path folder;

    @Test
    void shouldDeployTheFolderAtAStartAndKeepWhatACommandHasChosen() throws IOException
    {
        final Path home = folder.resolve("Data, Inc");
        final StudioProject release = new StudioProject(home.resolve(RELEASE)).write("queues/ranked.json", QUEUE)
            .write("queues/._ranked.json", "\0").write("areas/town.json", "{\"game\": \"counter\", \"capacity\": 4}")
            .write("web/public/index.html", "first page").write("web/public/index.html~", "draft")
            .write("muster.conf", "mail.url = print\nmail.verifyFile = verify.txt").write("verify.txt", "Hi\n{code}");
        final StudioProject sources = StudioProject.in(folder);
        buildJar(sources, release);
        try (ports; OperatedServer server = new OperatedServer(home))
        {
            final Operator operator = server.operator;
            expect("skipped queues/._ranked.json", server.start(options).awaitReady().log());
            expect("town", operator.run("area"));
            expect("is current already", operator.run("deploy " + RELEASE));
            assertEquals(404, get("/index.html~").status());
            release.write("web/public/index.html", "edited page");
            assertEquals("edited page", get("/").text());

            buildJar(sources.write("config/steps.json", "{\"size\": 2.0}"), release);
            Await.until(Operator.COMMAND_S, server::log, () -> operator.run("config get steps").contains("2.0"));

            server.down();
            release.write("queues/ranked.json", QUEUE.replace("71", "4711"));
            Files.delete(release.root().resolve("areas/town.json"));
            expect("Deleted the area town.", server.start(options).awaitReady().log());
            Await.until(Operator.COMMAND_S, server::log, () -> operator.run("queue list --json").contains("4711"));

            replaceTheQueueAndGoBack(operator, release);
            server.down();
            expect("stays current", server.start(options).awaitReady().log());
            assertFalse(operator.run("queue list").contains("casual"));
            Await.until(Operator.COMMAND_S, server::log, () -> get("/").text().equals("edited page"));
        }
    }

    private void buildJar(final StudioProject sources, final StudioProject release)
    {
        Project.of(sources.root(), folder.resolve("build"), false).build("", release.root().resolve("game.jar"));
    }

    private static void replaceTheQueueAndGoBack(final Operator operator, final StudioProject release)
        throws IOException
    {
        release.write("queues/casual.json", QUEUE).write("web/public/index.html", "withdrawn page");
        Files.move(release.root().resolve("queues/ranked.json"), release.root().resolve("queues/ranked.json.txt"));
        expect("It would delete the queue ranked.", operator.run("deploy --dry-run " + RELEASE));
        final Operator.CommandOutput deployment = operator.execute("deploy " + RELEASE);
        expect("skipped queues/ranked.json.txt", deployment.err());
        expect("Deleted the queue ranked.", deployment.out());
        expect("deletes the queue casual", operator.execute(operator.remote("rollback")).err());
    }

    private static void expect(final String part, final String output)
    {
        assertTrue(output.contains(part), output);
    }

    private HttpReply get(final String path)
    {
        try
        {
            return HttpCaller.of(30_000).send("http://127.0.0.1:" + ports.port(34) + path, Map.of(), null);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
