package io.muster.failover.operate;

import io.muster.build.FirstStart;
import io.muster.console.local.LocalAdminApi;
import io.muster.failover.MusterProcess;
import io.muster.failover.node.TestCluster;
import io.muster.failover.node.TestPlayer;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.node.status.HttpCaller;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The releases of a studio on one server. */
@Tag("operators")
@Tag("server")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class DeployIT
{
    private static final HttpCaller HTTP = HttpCaller.of(30_000);
    private static final int DEPLOYMENTS = 26;
    /** The current version, eight former ones, and the jar of the server's start. */
    private static final int KEPT = 10;

    private final PortBlock ports = PortBlock.claim();
    private final String options = "--first-port " + ports.port(0) + " counter";

    @TempDir
    private Path folder;
    private OperatedServer server;
    private Operator operator;
    private StudioProject project;

    @BeforeEach
    void start() throws IOException
    {
        server = new OperatedServer(folder);
        operator = server.operator;
        project = StudioProject.in(folder);
        FirstStart.run(() -> server.start(options).awaitReady());
    }

    @AfterEach
    void stop()
    {
        server.close();
        ports.close();
    }

    @Test
    void shouldNeitherFinishATrialNorUndoARollbackAtAStart() throws IOException
    {
        final String first = StudioProject.versionIn(server.log());
        project.write("web/public/index.html", "second page");
        for (final String command : List.of("deploy counter --share 10%", "rollback"))
        {
            operator.run(command);
            server.down();
            assertTrue(server.start(options).awaitReady().log().contains(first + " stays current"), server::log);
        }

        server.down();
        project.write("web/public/index.html", "corrected page");
        server.start(options).awaitReady();
        Await.until(Operator.COMMAND_S, server::log, () -> page("/").equals("corrected page"));
        project.write("web/public/.well-known/acme-challenge/token", "proof");
        assertEquals("proof", page("/.well-known/acme-challenge/token"));
    }

    @Test
    void shouldFindTheChangeOfARecordedGameAndWithdrawATrialThatCrashes() throws IOException
    {
        operator.run("bots --game counter --players 1 --seconds 2");
        assertTrue(operator.run("deploy counter --check").contains("Different or throwing: 0"));

        project.withSource("state.sum +=", "state.sum += 0 / (5 - tick) +");
        final Operator.CommandOutput check = operator.execute(operator.remote("deploy counter --check"));
        assertEquals(1, check.exitStatus(), check::toString);
        assertTrue(check.out().matches("(?s).*tick \\d+.*ArithmeticException.*"), check::toString);

        final String trial = StudioProject.versionIn(operator.run("deploy counter --share 50% --crashes 1"));
        operator.execute("bots --game counter --players 1 --seconds 2");
        Await.until(Operator.COMMAND_S, () -> operator.run("versions"),
            () -> operator.run("versions").matches("(?s).*" + trial + " +withdrawn.*"));
    }

    @Test
    void shouldLetOnlyADeployerReleaseAndLetItDoNothingElse() throws IOException
    {
        final String server = " --server " + LocalAdminApi.url(operator.data()) + " --token-file ";
        for (final String role : List.of("operator", "deployer"))
        {
            Files.setPosixFilePermissions(
                Files.writeString(folder.resolve(role), operator.run("token create " + role + " --role " + role)),
                PosixFilePermissions.fromString("rw-------"));
        }
        project.write("config/steps.json", "{\"size\": 2}");

        assertTrue(operator.execute("deploy counter" + server + "operator").hasError(ErrorCode.ROLE_MISSING));
        assertTrue(operator.execute("snapshot" + server + "deployer").hasError(ErrorCode.ROLE_MISSING));
        operator.run("deploy counter --reason weekly" + server + "deployer");
        operator.run("rollback" + server + "operator");

        assertTrue(operator.run("audit").matches("(?s).*deployer.*weekly.*"));
    }

    @Test
    void shouldUnloadTheClassesOfUnusedVersions() throws IOException
    {
        for (int i = 0; i < DEPLOYMENTS; i++)
        {
            project.write("config/steps.json", "{\"size\": " + (2 + i) + "}");
            operator.run("config put counter/config/steps.json");
            if (i % 2 == 0)
            {
                playOnce();
            }
        }

        Await.until(Operator.COMMAND_S, () -> loaders() + " class loaders\n" + operator.run("versions"),
            () -> loaders() <= KEPT);
    }

    private void playOnce()
    {
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            final TestPlayer player = players.login("Una");
            player.player().rooms().create(StudioProject.GAME);
            players.await(player::isSeated, player);
            players.logOut();
        }
    }

    /** Counts the loaders of versions in the server that a garbage collection leaves. */
    private int loaders()
    {
        final MusterProcess jcmd = MusterProcess.start(folder, List.of(System.getProperty("java.home") + "/bin/jcmd",
            String.valueOf(operator.processes().get("game-1")), "GC.class_histogram")).awaitEnd(Operator.COMMAND_S);
        return Integer.parseInt(jcmd.out().replaceFirst("(?s).*: +(\\d+) +\\d+ +\\S+JarVersion\\s.*", "$1"));
    }

    private String page(final String path)
    {
        try
        {
            return HTTP.send("http://127.0.0.1:" + ports.port(34) + path, Map.of(), null).text();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
