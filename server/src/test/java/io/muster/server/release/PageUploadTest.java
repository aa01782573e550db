package io.muster.server.release;

import io.muster.game.old.JarMark;
import io.muster.master.version.VersionFolder;
import io.muster.master.version.VersionRoom;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.settings.StatusSettings;
import io.muster.node.status.AccessToken;
import io.muster.node.status.Counters;
import io.muster.node.status.StatusPage;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.PagePart;
import io.muster.node.version.PageTransfer;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import io.muster.node.version.ZipFiles;
import io.muster.operations.cluster.PageUpload;
import io.muster.operations.cluster.PortableJar;
import io.muster.operations.local.PortBlock;
import io.muster.operations.progress.ProgressLine;
import io.muster.server.project.Project;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A large page on its way from a built project to the folder of a master. */
class PageUploadTest
{
    private final PortBlock ports = PortBlock.claim();

    @TempDir
    private Path folder;
    private Path page;
    private Project project;
    private StatusPage status;
    private VersionTransfer transfer;
    private PageTransfer master;

    @BeforeEach
    void createProjectAndMaster() throws IOException
    {
        page = Files.createDirectories(folder.resolve("game/web/public"));
        ZipFiles.write(folder.resolve("game/game.jar"), Map.of());
        Files.writeString(page.resolve("index.html"), "first");
        Files.writeString(page.resolve("a copy.html"), "first");
        resize("level.pck", 3 << 20);
        project = Project.of(folder.resolve("game"), folder.resolve("build"), true);
        final String token =
            Files.writeString(Files.createTempFile(folder, "token", ""), AccessToken.random().value()).toString();
        final Member member = new Member(0, "127.0.0.1", ports.port(0));
        status = new VersionFolder(folder, new VersionRoom(folder, 0, 0, 0)).addTo(new StatusPage(
            new StatusSettings(member.host(), member.port(ReplicaPort.STATUS), token), new Counters(), () -> true));
        status.start();
        transfer = new VersionTransfer(List.of(member), token, PageKey.NONE);
        master = new PageTransfer(transfer);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(status, ports);
    }

    @Test
    void shouldSendEachContentOnceAndThenOnlyChanges() throws IOException
    {
        final long first = VersionFile.versionOf(build());
        assertEquals(Set.of(JarMark.FILE, PageIndex.ENTRY), ZipFiles.checksums(project.bundle()).keySet());
        assertEquals("Sent 2 of the 2 files of the page, 3073 KiB.", upload(master::store));
        assertEquals("", upload(master::store));

        Files.writeString(page.resolve("index.html"), "other");

        assertNotEquals(first, VersionFile.versionOf(build()));
        assertEquals("Sent 1 of the 3 files of the page, 1 KiB.", upload(master::store));
        PageIndex.of(project.bundle()).files().forEach((path, it) -> assertTrue(it.isIn(it.in(folder)), path));
    }

    @Test
    void shouldDeployADownloadedJarAsTheSameVersion() throws IOException
    {
        final long version = VersionFile.versionOf(build());
        final PageIndex index = PageIndex.of(project.bundle());
        upload(master::store);
        final Path download = folder.resolve("download.jar");
        DurableFiles.write(download, (out) ->
            PortableJar.write(project.bundle(), (content) -> (entry) -> transfer.copy(content, entry), out));
        FileTrees.delete(folder.resolve(VersionFile.FOLDER));
        project = Project.of(download, folder.resolve("elsewhere"), true);

        assertEquals(version, VersionFile.versionOf(build()));
        assertEquals("Sent 2 of the 2 files of the page, 3073 KiB.", upload(master::store));
        index.files().forEach((path, it) -> assertTrue(it.isIn(it.in(folder)), path));
    }

    @Test
    void shouldFailTheDownloadOfADamagedContent() throws IOException
    {
        final PageContent content = PageIndex.of(build()).files().get("index.html");
        upload(master::store);
        Files.writeString(content.in(folder), "fir5t");

        assertThrows(CodedException.class, () -> transfer.copy(content, OutputStream.nullOutputStream()));
    }

    @Test
    void shouldPassAProxyThatTakesOneMebibyte()
    {
        build();

        assertEquals("Sent 2 of the 2 files of the page, 3073 KiB.", upload((parts) ->
        {
            assertTrue(PagePart.encode(parts).length <= 1 << 20);
            return master.store(parts);
        }));
    }

    @Test
    void shouldShowTheProgressInFilesToo()
    {
        final Writer shown = new StringWriter();

        PageUpload.send(
            master::store, build(), project.pageFiles().orElseThrow(), new ProgressLine(new PrintWriter(shown)));

        assertTrue(shown.toString().contains("0 of 4 MiB; files left: 2"), shown::toString);
    }

    @Test
    void shouldContinueACutUpload()
    {
        build();
        assertThrows(IllegalStateException.class, () -> upload((parts) ->
        {
            if (parts.get(0).offset() > 0)
            {
                throw new IllegalStateException("cut");
            }
            return master.store(parts);
        }));

        assertEquals("Sent 1 of the 2 files of the page, 2073 KiB.", upload(master::store));
    }

    @Test
    void shouldNameAFileThatHasChangedSinceTheBuild() throws IOException
    {
        build();
        Files.writeString(page.resolve("a copy.html"), "fir5t");

        final CodedException error = assertThrows(CodedException.class, () -> upload(master::store));

        assertTrue(error.getMessage().contains("a copy.html has changed"), error::getMessage);
    }

    @Test
    void shouldRefuseAPageBeyondTheLimitAndAPathThatWouldAddALine() throws IOException
    {
        resize("level.pck", 1L << 40);
        assertEquals(ErrorCode.VERSION_TOO_LARGE, assertThrows(CodedException.class, this::build).error());

        resize("level.pck", 2 << 20);
        Files.writeString(page.resolve("a\n" + "0".repeat(64) + " 1 b"), "");
        assertEquals(ErrorCode.VERSION_INVALID, assertThrows(CodedException.class, this::build).error());
    }

    private Path build()
    {
        return project.build("", project.bundle());
    }

    private String upload(final Function<List<PagePart>, int[]> masters)
    {
        final ProgressLine silent = new ProgressLine(new PrintWriter(Writer.nullWriter()));
        return PageUpload.send(masters, project.bundle(), project.pageFiles().orElseThrow(), silent).orElse("");
    }

    private void resize(final String name, final long length) throws IOException
    {
        try (RandomAccessFile file = new RandomAccessFile(page.resolve(name).toFile(), "rw"))
        {
            file.setLength(length);
        }
    }
}
