package io.muster.master.cluster;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The fixture of the tests in this package: it must not leave processes behind, whatever happens to a test. */
@Tag("masters")
class MasterClusterIT
{
    @TempDir
    Path dir;

    @Test
    void shouldLeaveNoProcessWhenAMemberDoesNotStart()
    {
        final MasterCluster cluster = new MasterCluster(dir, Map.of());
        cluster.member(2).set("master.unknown", "1");

        final IllegalStateException failure = assertThrows(IllegalStateException.class, cluster::start);

        assertTrue(failure.getMessage().contains("master.unknown"), failure.getMessage());
        for (int id = 0; id < MasterCluster.MEMBERS; id++)
        {
            assertTrue(cluster.member(id).pid() > 0, "member " + id + " was started");
            assertFalse(cluster.member(id).isAlive(), "member " + id + " still runs");
        }
    }
}
