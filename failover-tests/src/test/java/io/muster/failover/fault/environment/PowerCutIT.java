package io.muster.failover.fault.environment;

import io.muster.admin.access.Role;
import io.muster.admin.access.TokenFile;
import io.muster.console.Muster;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingFile;
import io.muster.node.disk.DurableFiles;
import io.muster.operations.local.ClusterPlan;
import io.muster.operations.local.LocalCluster;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** The power of a disk is cut right after something was reported as stored on it. Needs root, to mount the disk. */
@Tag("disks")
class PowerCutIT
{
    /** No master has these ports. */
    private static final String MEMBERS = "0=127.0.0.1:1100,1=127.0.0.1:1110,2=127.0.0.1:1120";

    @TempDir
    private Path dir;

    private final StringWriter text = new StringWriter();
    private MasterDisks disks;
    private Path disk;

    @BeforeEach
    void mount()
    {
        assumeTrue(SystemTool.succeeds("losetup", "--find") && "root".equals(System.getProperty("user.name")),
            "a power cut needs root and a loop device");
        disk = dir.resolve("disk");
        disks = new MasterDisks(dir.resolve("images"), List.of(disk));
    }

    @AfterEach
    void unmount()
    {
        CloseHelper.close(disks);
    }

    @Test
    void shouldKeepABackupAndWhatIsRestoredFromIt() throws IOException, SQLException
    {
        final Path backup = backUp(disk.resolve("new/backups"));
        powerOn();
        muster("backup", "verify", "--to", backup.getParent().toString());

        final Path into = disk.resolve("new/restored");
        muster("restore", backup.toString(), "--into", into.toString(), "--members", MEMBERS);
        final Map<Path, Long> restored = checksumsIn(into);
        cutPower();

        assertTrue(restored.keySet().containsAll(Stream.of("master-0/cluster/recording.log",
            "master-2/cluster/recording.log", "store/store.db", "ratings/ratings.txt").map(into::resolve).toList()));
        assertEquals(restored, checksumsIn(into));
    }

    private Path backUp(final Path backups) throws IOException, SQLException
    {
        final Path store = Files.createDirectory(dir.resolve("store"));
        try (Connection database = DriverManager.getConnection("jdbc:sqlite:" + store.resolve("store.db"));
            Statement statement = database.createStatement())
        {
            statement.execute("CREATE TABLE balance (coins INTEGER)");
        }
        saveRatings(dir.resolve("ratings.txt"), 1);
        try (LocalCluster cluster = new LocalCluster(ClusterPlan.temporary().mastersOnly(), true))
        {
            cluster.start();
            final String config = cluster.nodes().get(0).spec().config().toString();
            muster("snapshot", "--config", config);
            muster("backup", "run", "--config", config, "--to", backups.toString(), "--store", store.toString(),
                "--ratings", dir.resolve("ratings.txt").toString());
            // Before the masters stop, because the file system writes everything by itself after a few seconds.
            disks.shutDown(List.of(disk));
        }
        return Path.of(text.toString().lines().filter((line) -> line.startsWith("Backup ")).findFirst().orElseThrow()
            .substring("Backup ".length()));
    }

    @Test
    void shouldNotBringBackARevokedToken()
    {
        final TokenFile tokens = new TokenFile(disk.resolve("admin.tokens"));
        final long id = TokenFile.idOf(tokens.create("anna", Role.ADMIN, "root", 1, Long.MAX_VALUE));
        SystemTool.run("sync", "--file-system", disk.toString());

        assertTrue(tokens.revoke(id, 2));
        cutPower();

        assertFalse(tokens.all().get(0).isValid(3));
    }

    /** The larger number makes the file rewrite itself. */
    @ParameterizedTest
    @ValueSource(ints = { 10, 100_000 })
    void shouldKeepRatings(final int results)
    {
        final Path file = disk.resolve("match-1/ratings.txt");
        final Map<Long, Rating> saved = saveRatings(file, results);
        cutPower();

        final Map<Long, Rating> loaded = new HashMap<>();
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            assertEquals(results, store.load(loaded));
        }
        assertEquals(saved, loaded);
    }

    private static Map<Long, Rating> saveRatings(final Path file, final int results)
    {
        final Map<Long, Rating> saved = new HashMap<>();
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            store.load(saved);
            for (long resultSeq = 1; resultSeq <= results; resultSeq++)
            {
                final Map<Long, Rating> changed = Map.of(resultSeq % 100, new Rating(resultSeq / 7.0, 350, 0.06));
                saved.putAll(changed);
                store.save(resultSeq, changed);
            }
        }
        return saved;
    }

    @Test
    void shouldKeepAnAuditAndARenameAndADeletion() throws IOException
    {
        Files.writeString(disk.resolve("old"), "text");
        Files.writeString(disk.resolve("marker"), "text");
        SystemTool.run("sync", "--file-system", disk.toString());

        DurableFiles.append(disk.resolve("audit"), "a record\n");
        cutPower();
        DurableFiles.rename(disk.resolve("old"), disk.resolve("new"));
        cutPower();
        DurableFiles.delete(disk.resolve("marker"));
        cutPower();

        assertEquals(Set.of(disk.resolve("audit"), disk.resolve("new")), checksumsIn(disk).keySet());
        assertEquals("a record\n", Files.readString(disk.resolve("audit")));
    }

    /** One cut for each write, since a later sync would save an earlier write too. */
    @Test
    void shouldKeepTheTextOfEachKindOfWrite() throws IOException
    {
        final Path file = disk.resolve("file");

        DurableFiles.write(file, "created");
        expectAfterACut(file, "created");
        DurableFiles.write(file, "replaced");
        expectAfterACut(file, "replaced");
        DurableFiles.writeSecret(file, "secret");
        expectAfterACut(file, "secret");
        DurableFiles.writePublic(file, "public");
        expectAfterACut(file, "public");
        DurableFiles.overwrite(file, "marker");
        expectAfterACut(file, "marker");
        DurableFiles.copy(file, disk.resolve("copy"));
        expectAfterACut(disk.resolve("copy"), "marker");
    }

    private void expectAfterACut(final Path file, final String expected) throws IOException
    {
        cutPower();
        assertEquals(expected, Files.readString(file));
    }

    private void cutPower()
    {
        disks.shutDown(List.of(disk));
        powerOn();
    }

    private void powerOn()
    {
        assertTrue(disks.powerOn(disk) > 0, "the disk has lost nothing");
    }

    private void muster(final String... arguments)
    {
        assertEquals(0, Muster.run(new PrintWriter(text, true), new PrintWriter(text, true), arguments),
            text::toString);
    }

    private static Map<Path, Long> checksumsIn(final Path root) throws IOException
    {
        final Map<Path, Long> checksums = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(root))
        {
            for (final Path file : paths.filter(Files::isRegularFile).toList())
            {
                try (CheckedInputStream in = new CheckedInputStream(Files.newInputStream(file), new CRC32C()))
                {
                    in.transferTo(OutputStream.nullOutputStream());
                    checksums.put(file, in.getChecksum().getValue());
                }
            }
        }
        return checksums;
    }
}
