package io.muster.server.page;

import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ManualServerTest
{
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = { "site", "deploy/target/site" })
    void shouldServeOnlyTheSite(final String site) throws IOException, InterruptedException
    {
        final Path home = folder.resolve("my tools");
        Files.writeString(Files.createDirectories(home.resolve(site)).resolve("index.html"), "Grüße");
        Files.writeString(home.resolve(site).resolveSibling("beside.html"), "no page");
        try (PortBlock ports = PortBlock.claim(); ManualServer manual = new ManualServer(home, ports.port(0)))
        {
            final String url = manual.start(warnings::add).orElseThrow();

            assertEquals("Grüße", get(url).body());
            assertEquals(404, get(url + "%2e%2e/beside.html").statusCode());
            Files.writeString(home.resolve(site).resolve("404.html"), "not here");
            assertEquals("not here", get(url + "docs/nothing").body());
        }
    }

    @Test
    void shouldSayNothingWithoutASite()
    {
        try (ManualServer manual = new ManualServer(folder, 0))
        {
            assertEquals(Optional.empty(), manual.start(warnings::add));
            assertEquals(List.of(), warnings);
        }
    }

    @Test
    void shouldOnlyWarnIfItsPortIsTaken() throws IOException
    {
        Files.writeString(Files.createDirectories(folder.resolve("site")).resolve("index.html"), "");
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
            ManualServer manual = new ManualServer(folder, other.getLocalPort()))
        {
            assertEquals(Optional.empty(), manual.start(warnings::add));
            assertTrue(warnings.get(0).startsWith("the manual is not served on port " + other.getLocalPort()));
        }
    }

    private static HttpResponse<String> get(final String url) throws IOException, InterruptedException
    {
        return HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
    }
}
