package io.muster.world.operator;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.AccessToken;
import io.muster.node.status.Counters;
import io.muster.node.status.StatusPage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class OperatorPagesTest
{
    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AccessToken token = AccessToken.random();
    private final AtomicBoolean isServing = new AtomicBoolean(true);
    private final CountDownLatch running = new CountDownLatch(OperatorPages.COMMANDS_MAX);
    private final CompletableFuture<ObjectNode> result = new CompletableFuture<>();
    @AutoClose
    private StatusPage page;
    private int port;

    @BeforeEach
    void start(@TempDir final Path folder) throws IOException
    {
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress()))
        {
            port = free.getLocalPort();
        }
        final Path file = Files.writeString(Files.createTempFile(folder, "status", ".token"), token.value());
        page = new StatusPage(new StatusSettings("127.0.0.1", port, file.toString()), new Counters(), () -> true);
        new OperatorPages(page, isServing::get).add("/slow", (arguments) ->
        {
            running.countDown();
            return result.join();
        });
        page.start();
    }

    @Test
    void shouldReplyToProbesWhileCommandsWaitForADatabase() throws Exception
    {
        final List<CompletableFuture<Integer>> waiting =
            Stream.generate(() -> post(token.header(), "{}")).limit(OperatorPages.COMMANDS_MAX).toList();
        running.await();

        assertEquals(503, post(token.header(), "{}").join());
        assertEquals(200, send(request("/status").header("Authorization", token.header())).join());

        result.complete(JsonNodeFactory.instance.objectNode());
        waiting.forEach((status) -> assertEquals(200, status.join()));
    }

    @Test
    void shouldRunNoCommandWithoutTheTokenOrOnDatabasesOfAnotherCluster()
    {
        assertEquals(401, post(AccessToken.random().header(), "{}").join());
        assertEquals(400, post(token.header(), "{").join());
        isServing.set(false);
        assertEquals(503, post(token.header(), "{}").join());

        assertEquals(OperatorPages.COMMANDS_MAX, running.getCount());
    }

    @ParameterizedTest
    @CsvSource({ "ada@example.com, a***@example.com", "76561197960287930, ***7930", "abc, ***c", "a, ***", "'', ''" })
    void shouldMaskSubjects(final String subject, final String masked)
    {
        assertEquals(masked, AccountPages.masked(subject));
    }

    private CompletableFuture<Integer> post(final String authorization, final String body)
    {
        return send(
            request("/slow").header("Authorization", authorization).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    private HttpRequest.Builder request(final String path)
    {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
    }

    private CompletableFuture<Integer> send(final HttpRequest.Builder request)
    {
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.discarding())
            .thenApply(HttpResponse::statusCode);
    }
}
