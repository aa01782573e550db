package io.muster.operations.local;

import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

@Tag("nodes")
class ClusterStartIT
{
    @TempDir
    private Path folder;

    /** The first start of master-1 ends with an error. */
    private record FailingOnce(Path marker, ErrorCode error) implements ClusterPlan.NodePlacement
    {
        @Override
        public String host(final ProcessKind kind, final int number)
        {
            return LOOPBACK.host(kind, number);
        }

        @Override
        public List<String> prefix(final String name)
        {
            return !name.equals("master-1") ? List.of() : List.of("sh", "-c",
                "[ -e \"$0\" ] && exec \"$@\"; touch \"$0\"; echo muster: " + error.code() +
                "; printf '\\tat frame %s\\n' $(seq 20); exit 3",
                marker.toString());
        }
    }

    @Test
    void shouldRestartAMasterThatWaitedForAPreviousLeader()
    {
        try (LocalCluster cluster = failingOnce(ErrorCode.JOIN_STUCK))
        {
            cluster.start();

            assertTrue(Files.exists(folder.resolve("failed")));
            assertTrue(cluster.node(ProcessKind.MASTER, 1).logText().contains("ready master 1"));
        }
    }

    @Test
    void shouldFailWhenAMasterStopsForAnotherReason()
    {
        try (LocalCluster cluster = failingOnce(ErrorCode.PORT_IN_USE))
        {
            final CodedException failure = assertThrows(CodedException.class, cluster::start);
            assertEquals(ErrorCode.NODE_FAILED, failure.error());
            assertTrue(failure.getMessage().contains(ErrorCode.PORT_IN_USE.code()), failure::getMessage);
            FileTrees.delete(cluster.keepFiles().getParent());
        }
    }

    private LocalCluster failingOnce(final ErrorCode error)
    {
        return new LocalCluster(
            ClusterPlan.temporary(new FailingOnce(folder.resolve("failed"), error)).mastersOnly(), true);
    }
}
