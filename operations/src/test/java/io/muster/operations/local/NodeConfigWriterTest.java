package io.muster.operations.local;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeConfigWriterTest
{
    @TempDir
    private Path folder;
    private ClusterPlan plan;

    @BeforeEach
    void plan()
    {
        plan = new ClusterPlan(folder.resolve("a \"b\""), folder.resolve("logs"), PortBlock.at(20_000))
            .withAllKinds();
    }

    @Test
    void shouldRetainTheSecretAndMakeItReadableForItsOwnerOnly() throws Exception
    {
        new NodeConfigWriter(plan).write();
        final String secret = Files.readString(plan.keyFile());
        new NodeConfigWriter(plan).write();

        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(plan.keyFile())));
        assertEquals(secret, Files.readString(plan.keyFile()));
        assertEquals(65, secret.length());
    }

    @Test
    void shouldWriteOnlyTheLimitsThatAreGiven() throws Exception
    {
        new NodeConfigWriter(plan.with(ProcessKind.MASTER, "master.mutesMax", "7")).write();

        assertEquals(List.of("master.mutesMax = 7"), Files.readAllLines(plan.nodes(ProcessKind.MASTER).get(0).config())
            .stream().filter((line) -> line.matches("master\\.(mutes|guilds|scores)Max .*")).toList());
        assertFalse(new NodeConfigWriter(plan).isFixed("master.guildsMax"));
    }

    @Test
    void shouldGiveAllNodesTheKeyOfTheCluster() throws Exception
    {
        new NodeConfigWriter(plan).write();

        assertEquals("rw-------",
            PosixFilePermissions.toString(Files.getPosixFilePermissions(plan.clusterKeyFile())));
        for (final NodeSpec spec : plan.nodes())
        {
            assertTrue(Files.readString(spec.config()).contains("node.clusterKeyFile = "), spec.name());
        }
    }

    @Test
    void shouldGenerateADifferentSecretForEachCluster() throws Exception
    {
        final ClusterPlan other = new ClusterPlan(folder.resolve("c"), folder.resolve("logs"), PortBlock.at(20_100));
        new NodeConfigWriter(plan).write();
        new NodeConfigWriter(other).write();

        assertNotEquals(Files.readString(plan.keyFile()), Files.readString(other.keyFile()));
    }

    @Test
    void shouldGiveWorldNodesOneStoreAndEachGameNodeItsOwnSpool() throws Exception
    {
        final NodeConfigWriter writer = new NodeConfigWriter(plan.capturing());
        writer.write();

        assertEquals(List.of("\"sqlite:" + escaped("store/store.db")), values(ProcessKind.WORLD, "store.url"));
        assertEquals(List.of(), values(ProcessKind.WORLD, "capture.dir"));
        assertEquals(List.of('"' + escaped("spool/game-1"), '"' + escaped("spool/game-2")),
            values(ProcessKind.GAME, "game.spoolDir"));
        assertFalse(writer.isFixed("store.url"), "up --set may name a database server");
    }

    /** Returns a path in the data directory as it stands after the opening quotation mark. */
    private String escaped(final String path)
    {
        return NodeConfigWriter.quoted(plan.data().resolve(path).toString()).substring(1);
    }

    private List<String> values(final ProcessKind kind, final String setting) throws IOException
    {
        final List<String> lines = new ArrayList<>();
        for (final NodeSpec spec : plan.nodes(kind))
        {
            lines.addAll(Files.readAllLines(spec.config()));
        }
        return lines.stream().filter((line) -> line.startsWith(setting + " = ")).map((line) -> line.split(" = ")[1])
            .distinct().toList();
    }

    @Test
    void shouldWriteSettingsOnlyForTheirKindOfNode() throws Exception
    {
        new NodeConfigWriter(plan.with(ProcessKind.GAME, "game.workers", "2")).write();

        for (final NodeSpec spec : plan.nodes())
        {
            assertEquals(spec.kind() == ProcessKind.GAME, Files.readString(
                spec.config()).contains("game.workers = 2\n"));
        }
    }
}
