package io.muster.operations.master;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.MasterMembers;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpPageServer;
import io.muster.node.status.HttpPageServer.PageReply;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class MasterPagesTest
{
    /** The port of the status page is the first port of a master and this. */
    private static final int STATUS = 7;

    @AutoClose
    private final PortBlock ports = PortBlock.claim();
    @TempDir
    private Path folder;

    @Test
    void shouldReadAndCommandTheMastersOfASettingsFile() throws IOException
    {
        final Path tokenFile = folder.resolve("status token");
        Files.createFile(tokenFile, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(tokenFile, AccessToken.random().value());
        try (HttpPageServer page = new HttpPageServer("127.0.0.1", 0, AccessToken.read("token", tokenFile)))
        {
            page.getPublic("/replica", (request) ->
                PageReply.of(200, "application/json", "{\"is_leader\": 1, \"leadership_term\": 3}"));
            page.command("/snapshot", (request) -> PageReply.of(200, "running\n"));
            page.command("/operations", (request) -> PageReply.of(400, "reason has 200 bytes, at most 160\n"));
            page.start(() ->
            {
            });
            final Path settings = folder.resolve("master.conf");
            Files.writeString(settings, "master.members = \"0=127.0.0.1:" + (page.port() - STATUS) +
                ",1=127.0.0.1:" + ports.port(0) + "\"\nnode.statusTokenFile = \"" + tokenFile + "\"\n");

            final MasterPages masters = MasterPages.of(settings);
            final List<MasterPage> pages = masters.readAll();
            final MasterPage leader = MasterPages.leaderOf(pages);

            assertEquals(1, pages.size());
            assertEquals("master-0", leader.name());
            assertEquals("running", masters.command(leader, "/snapshot").orElseThrow());
            final CodedException refusal =
                assertThrows(CodedException.class, () -> masters.command(leader, "/operations"));
            assertEquals("M0201 reason has 200 bytes, at most 160", refusal.getMessage());
        }
    }

    @Test
    void shouldNameTheMasterWhoseSnapshotIsMissing() throws IOException
    {
        final Path tokenFile = folder.resolve("token");
        DurableFiles.writeSecret(tokenFile, AccessToken.random().value());
        try (HttpPageServer leader = new HttpPageServer("127.0.0.1", 0, AccessToken.read("token", tokenFile));
            HttpPageServer follower = new HttpPageServer("127.0.0.1", 0, AccessToken.read("token", tokenFile)))
        {
            final AtomicLong position = new AtomicLong();
            leader.getPublic("/replica", (request) -> PageReply.of(200, "application/json",
                "{\"is_leader\": 1, \"snapshot_position\": " + position.getAndSet(64) + "}"));
            leader.command("/snapshot", (request) -> PageReply.of(200, "running\n"));
            follower.getPublic("/replica", (request) -> PageReply.of(200, "application/json", "{}"));
            List.of(leader, follower).forEach((page) -> page.start(() -> {}));
            final MasterPages masters = MasterPages.of(MasterMembers.parse(
                "0=127.0.0.1:" + (leader.port() - STATUS) + ",1=127.0.0.1:" + (follower.port() - STATUS)),
                tokenFile.toString());
            final List<String> phases = new ArrayList<>();

            assertEquals("M0326 master-1 has no complete snapshot after 0 s",
                assertThrows(CodedException.class, () -> ClusterSnapshot.take(masters, 0, phases::add)).getMessage());
            assertEquals("master-1 has no complete snapshot", phases.get(phases.size() - 1));
        }
    }

    @Test
    void shouldNameAMissingTokenFile()
    {
        assertEquals(ErrorCode.CONFIG_MISSING, assertThrows(CodedException.class, () ->
            MasterPages.of(MasterMembers.parse("0=127.0.0.1:1024"), "missing")).error());
    }
}
