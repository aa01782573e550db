package io.muster.failover.operate;

import io.muster.console.local.LocalAdminApi;
import io.muster.node.Await;
import io.muster.node.disk.FileTrees;
import io.muster.node.status.HttpCaller;
import io.muster.node.status.HttpCaller.HttpReply;
import io.muster.node.version.PageContent;
import io.muster.operations.cluster.PortableJar;
import io.muster.operations.local.PortBlock;
import io.muster.server.project.Project;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A page that no bundle could hold, through deployments, a restart, backups, a restore and a rollback. */
@Tag("operators")
@Tag("server")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class LargePageIT
{
    private static final long FILM_BYTES = Long.getLong("page.mib", 165) << 20;

    private final PortBlock ports = PortBlock.claim();
    private final String options = "--first-port " + ports.port(0) + " --set server.backupInterval=0s ";

    @TempDir
    private Path folder;
    private StudioProject release;
    private OperatedServer server;

    @Test
    void shouldSendEachContentOnceAndKeepThePagesOfAllVersions() throws IOException
    {
        release = new StudioProject(folder.resolve("release")).write("web/public/index.html", "first page")
            .write("web/public/main-1.js", "first script");
        Project.of(StudioProject.in(folder).root(), folder.resolve("build"), false)
            .build("", release.root().resolve("game.jar"));
        writeMedia("film.mp4", FILM_BYTES, "end 1");
        try (ports; OperatedServer started = new OperatedServer(folder))
        {
            server = started;
            expect("Sent 3 of the 3 files", server.start(options + "release").awaitReady().log());
            deployChanges(server.operator);
            final Path backup = backUpTwice(server.operator);
            server.down();

            release.write("web/public/index.html", "unreleased page");
            expect("stays current", server.start(options + "release").awaitReady().log());
            assertEquals("second page", get("/").text());
            server.down();

            server.operator.run("restore " + folder.relativize(backup) + " --into new --members 0=127.0.0.1:" +
                ports.port(0));
            server.start(options + "--data new").awaitReady();
            awaitPage("second page");
            assertEquals("end 1", endOf("/film.mp4"));
            assertEquals("end 2", endOf("/music.ogg"));
            server.operator.run("rollback --data new");
            awaitPage("first page");
            assertEquals("end 1", endOf("/film.mp4"));
        }
    }

    @Test
    void shouldDeployADownloadedVersionOnAnotherServer() throws IOException
    {
        release = new StudioProject(folder.resolve("release")).write("web/public/index.html", "first page");
        Project.of(StudioProject.in(folder).root(), folder.resolve("build"), false)
            .build("", release.root().resolve("game.jar"));
        writeMedia("film.mp4", FILM_BYTES, "end 1");
        try (ports; OperatedServer started = new OperatedServer(folder))
        {
            server = started;
            final String first = StudioProject.versionIn(server.start(options + "release").awaitReady().log());
            writeMedia("film.mp4", 5 << 20, "end 2");
            final String second = StudioProject.versionIn(server.operator.runRemote("deploy release"));
            callApi("/files/" + first + ".jar", "first.jar", BodyPublishers.noBody());
            callApi("/files/" + second + ".jar", "second.jar", BodyPublishers.noBody());
            assertTrue(PortableJar.is(folder.resolve("second.jar")));
            server.down();
            FileTrees.delete(folder.resolve("data"));

            expect(first, server.start(options + "first.jar").awaitReady().log());
            assertEquals("end 1", endOf("/film.mp4"));
            expect(second, Files.readString(callApi("", "reply", BodyPublishers.ofFile(folder.resolve("second.jar")))));
            assertEquals("", server.operator.execute(server.operator.remote("deploy second.jar")).err()
                .lines().filter((line) -> line.startsWith("Sent ")).findAny().orElse(""));
            Await.until(Operator.COMMAND_S, server::log, () -> endOf("/film.mp4").equals("end 2"));
        }
    }

    /** Writes the reply of a route below {@code /v1/versions} into a file. A call without a body is a GET. */
    private Path callApi(final String path, final String file, final BodyPublisher body) throws IOException
    {
        final Path data = folder.resolve("data");
        final HttpRequest request = HttpRequest.newBuilder(URI.create(LocalAdminApi.url(data) + "/v1/versions" + path))
            .header("Authorization", "Bearer " + Files.readString(LocalAdminApi.tokenFile(data)).strip())
            .version(HttpClient.Version.HTTP_1_1).method(body.contentLength() == 0 ? "GET" : "POST", body).build();
        return HttpClient.newHttpClient().sendAsync(request, BodyHandlers.ofFile(folder.resolve(file))).join().body();
    }

    private void deployChanges(final Operator operator) throws IOException
    {
        final String first = StudioProject.versionIn(server.log());
        Files.delete(release.root().resolve("web/public/main-1.js"));
        release.write("web/public/index.html", "second page");
        writeMedia("music.ogg", 20 << 20, "end 2");
        expect("It would delete from the page: main-1.js.", operator.run("deploy --dry-run release"));

        final Operator.CommandOutput trial = operator.execute(operator.remote("deploy release --share 10%"));
        expect("Sent 2 of the 3 files of the page, 20 MiB.", trial.err());
        assertEquals("end 2", endOf("/versions/" + StudioProject.versionIn(trial.out()) + "/music.ogg"));
        expect("is current", operator.run("deploy release"));
        Await.until(Operator.COMMAND_S, server::log,
            () -> get("/main-1.js", Map.of("Referer", "http://127.0.0.1/")).text().equals("first script"));
        assertEquals("second page", get("/").text());
        assertEquals("end 2", endOf("/music.ogg"));
        assertEquals("end 1", endOf("/versions/" + first + "/film.mp4"));
        expect("is current already", operator.runRemote("deploy release --no-page"));

        release.write("web/public/unsent.txt", "unsent");
        Project.of(release.root(), folder.resolve("build"), true).build("", folder.resolve("alone.jar"));
        operator.expectError(2, "M1302", operator.remote("deploy alone.jar"));
        writeMedia("huge.bin", 2L << 30, "");
        operator.expectError(2, "M1301", "deploy release");
        Files.delete(release.root().resolve("web/public/huge.bin"));
    }

    /** Returns the second backup. */
    private Path backUpTwice(final Operator operator) throws IOException
    {
        operator.run("backup run --to backups");
        operator.run("backup run --to backups");
        final List<Path> backups = Stream.of(folder.resolve("backups").toFile().listFiles(File::isDirectory))
            .map(File::toPath).sorted().toList();
        final PageContent music = PageContent.of(release.root().resolve("web/public/music.ogg"));
        assertTrue(Files.isSameFile(music.in(backups.get(0)), music.in(backups.get(1))));
        return backups.get(1);
    }

    /** Writes a sparse file that ends with a text. */
    private void writeMedia(final String name, final long length, final String end) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(release.root().resolve("web/public/" + name).toFile(), "rw"))
        {
            file.setLength(length);
            file.seek(length - end.length());
            file.writeBytes(end);
        }
    }

    private void awaitPage(final String text)
    {
        Await.until(Operator.COMMAND_S, server::log, () -> get("/").text().equals(text));
    }

    private static void expect(final String part, final String output)
    {
        assertTrue(output.contains(part), output);
    }

    private String endOf(final String path)
    {
        return get(path, Map.of("Range", "bytes=-5")).text();
    }

    private HttpReply get(final String path)
    {
        return get(path, Map.of());
    }

    private HttpReply get(final String path, final Map<String, String> headers)
    {
        try
        {
            return HttpCaller.of(30_000).send("http://127.0.0.1:" + ports.port(34) + path, headers, null);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }
}
