package io.muster.failover.operate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.bots.load.ResponseKind;
import io.muster.console.load.page.ReportPage;
import io.muster.console.load.run.LoadRun;
import io.muster.console.load.run.LoadSource;
import io.muster.failover.MusterProcess;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationClient;
import io.muster.replay.restore.AsideDirectories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The life of a cluster of {@code up}, from its start to its end. */
@Tag("operators")
class UpAndDownIT
{
    private static final int ENDS_S = 60;

    private final PortBlock ports = PortBlock.claim();

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;
    private Operator operator;

    @BeforeEach
    void createOperator()
    {
        operator = new Operator(folder);
    }

    @AfterEach
    void stop()
    {
        try (ports)
        {
            operator.downIfUp();
        }
    }

    @Test
    void shouldStartServePlayersStopAndGoBackToABackup() throws Exception
    {
        final String up = operator.up(ports);
        assertTrue(up.contains("Ready after "), up);
        final int nodes = operator.cluster().nodes().size();
        assertEquals(Stream.of(ProcessKind.values()).mapToInt(ProcessKind::count).sum(), nodes);

        servePlayers();
        replayTheirCaptureAsLoad();
        final HeroAccount hero = new HeroAccount(operator);
        hero.earnACoin();
        final Path expired = Files.createDirectory(folder.resolve("data/store.before-1000000000000"));
        Files.setLastModifiedTime(Files.createFile(expired.resolve(AsideDirectories.NOTICE)),
            FileTime.fromMillis(0));
        final JsonNode backup = new ObjectMapper().readTree(operator.run("backup run --to backups --json"));
        assertEquals("[\"store/accounts.db\",\"store/store.db\"]", backup.path("databases").toString());
        assertFalse(Files.exists(expired));
        hero.earnACoin();
        final String members = operator.cluster().members();

        assertEquals(nodes + " nodes stopped.\n", operator.run("down"));
        operator.expectError(3, ErrorCode.NOT_UP.code(), "down");
        operator.run("restore " + backup.path("directory").asText() + " --into data --set-aside --replace-store" +
            " --members " + members);
        operator.up(ports);
        assertEquals(List.of("restore done", "stop done", "backup done"),
            new OperationClient(operator.cluster()).find("", 3).stream().map((it) -> it.kind() + " " + it.state())
            .toList());
        assertEquals(1, hero.coins());
        hero.earnACoin();
        assertEquals(2, hero.coins());
    }

    private void servePlayers() throws Exception
    {
        final MusterProcess bots = MusterProcess.run(folder, ENDS_S,
            "bots", "--players", "20", "--seconds", "5", "--game", "connect-four", "--json", "bots.json");
        assertEquals(0, bots.exitStatus(), bots::text);
        final JsonNode json = new ObjectMapper().readTree(folder.resolve("bots.json").toFile());
        assertTrue(json.path("gamesFinished").asLong() > 0, json::toPrettyString);
    }

    private void replayTheirCaptureAsLoad()
    {
        final String captures = operator.cluster().nodes(ProcessKind.SESSION).stream()
            .map((node) -> "data/" + node).collect(Collectors.joining(","));
        final MusterProcess bots = MusterProcess.run(folder, ENDS_S,
            "bots", "--from-capture", captures, "--speed", "4", "--report", "replay.html");
        assertEquals(0, bots.exitStatus(), bots::text);
        final LoadRun run = ReportPage.read(folder.resolve("replay.html")).get(0);
        assertEquals(20, run.total(LoadSource::players));
        assertTrue(run.timeline().total().histogramUs(ResponseKind.INPUT).getTotalCount() > 0, bots::text);
    }

    @Test
    void shouldStartNothingWithABadSetting()
    {
        operator.expectError(2, "M0104 game nodes would not start: ",
            "up --first-port " + ports.port(0) + " --set game.workers=-1");

        operator.expectError(3, ErrorCode.NOT_UP.code(), "status");
    }
}
