package io.muster.replay.serve;

import io.muster.master.recording.ReplicaFiles;
import io.muster.replay.bench.GeneratedLog;
import io.muster.replay.state.ReplayedMaster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The requests of the replay page. {@link ReplayPageIT} uses the page itself. */
class ReplayServerTest
{
    @TempDir
    private static Path dir;
    private static ReplayedMaster served;
    private static ReplayServer server;

    @BeforeAll
    static void serve()
    {
        GeneratedLog.make(dir, 20_000);
        served = new ReplayedMaster(ReplicaFiles.open(dir), UnaryOperator.identity());
        server = new ReplayServer(served, 0);
    }

    @AfterAll
    static void stop()
    {
        server.close();
        served.close();
    }

    @Test
    void shouldRejectInvalidParametersAndPaths() throws Exception
    {
        final String token = URI.create(server.url()).getFragment();
        for (final String path : List.of("at?position=-1", "at?position=x", "find?table=dogs", "find?where=colour~red"))
        {
            final HttpResponse<String> reply = get(path, token);
            assertEquals(400, reply.statusCode(), path);
            assertTrue(reply.body().contains("\"error\""), reply::body);
        }
        assertEquals(404, get("other", token).statusCode());
    }

    @Test
    void shouldShowTheLogOnlyWithTheTokenOfTheAddress() throws Exception
    {
        for (final String path : List.of("log", "at", "find", "next", "before"))
        {
            assertEquals(401, get(path, "").statusCode(), path);
        }
    }

    private static HttpResponse<String> get(final String path, final String token) throws Exception
    {
        return HttpClient.newHttpClient().send(
            HttpRequest.newBuilder(URI.create(server.url()).resolve("/" + path))
                .header("Authorization", "Bearer " + token).build(),
            HttpResponse.BodyHandlers.ofString());
    }
}
