package io.muster.match;

import io.muster.node.disk.DurableFiles;
import io.muster.node.settings.MasterMembers;
import io.muster.node.status.HttpPageServer;
import io.muster.node.status.HttpPageServer.PageHandler;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.operations.cluster.MatchNodes;
import io.muster.operations.local.LocalCluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RatingFilePageTest
{
    private static final String LINES =
        IntStream.range(0, 100_000).mapToObj((i) -> i + " 1500.0\n").collect(Collectors.joining());

    @TempDir
    private Path folder;

    @Test
    void shouldHandOutAFileOfSeveralParts() throws IOException
    {
        assertTrue(copyFrom(new RatingFilePage(Files.writeString(folder.resolve("ratings"), LINES))));

        assertEquals(LINES, Files.readString(folder.resolve("copy")));
    }

    @Test
    void shouldLeaveNoCopyOfAFileThatIsRewrittenMeanwhile() throws IOException
    {
        final Path file = Files.writeString(folder.resolve("ratings"), LINES);

        assertFalse(copyFrom((request) ->
        {
            DurableFiles.write(file, LINES);
            return new RatingFilePage(file).handle(request);
        }));

        assertFalse(Files.exists(folder.resolve("copy")));
    }

    private boolean copyFrom(final PageHandler page) throws IOException
    {
        try (HttpPageServer node = new HttpPageServer("127.0.0.1", 0, null).post("/match/ratings", 0, page)
            .get("/status", (request) -> PageReply.of(200, "{\"healthy\": true}")).start(() -> {}))
        {
            final LocalCluster masters =
                LocalCluster.ofMasters(MasterMembers.parse("0=127.0.0.1:20000"), folder.resolve("token"));
            return new MatchNodes(masters.matchNodeAt("127.0.0.1", node.port())).copyRatings(folder.resolve("copy"));
        }
    }
}
