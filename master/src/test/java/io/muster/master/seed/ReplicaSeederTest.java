package io.muster.master.seed;

import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests with a replica whose peers do not respond. */
class ReplicaSeederTest
{
    private final List<String> warnings = new ArrayList<>();
    private ReplicaSeeder seeder;

    @TempDir
    Path dir;

    @BeforeEach
    void create() throws IOException
    {
        Files.createDirectories(dir.resolve("cluster"));
        seeder = new ReplicaSeeder(
            new SeedSettings(MasterMembers.parse(MasterMembers.DEFAULT), 0, dir, true, TimeUnit.HOURS.toNanos(1), 1,
                PageKey.NONE),
            (member) -> null,
            warnings::add);
    }

    /** All replicas were stopped during the first election. If each waited for a leader, none would be elected. */
    @Test
    void shouldJoinAtOnceWithItsVotesAndWithoutALog() throws IOException
    {
        new RecordingLog(dir.resolve("cluster").toFile(), true).close();
        new NodeStateFile(dir.resolve("cluster").toFile(), true, 0).close();

        assertTrue(seeder.isEmpty());
        assertFalse(seeder.hadLog());
        seeder.seed(); // A replica that waited for a leader would never return.
        assertEquals(List.of(), warnings);
    }
}
