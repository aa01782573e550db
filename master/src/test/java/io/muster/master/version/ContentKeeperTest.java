package io.muster.master.version;

import io.muster.node.error.CodedException;
import io.muster.node.key.PageKey;
import io.muster.node.settings.MasterMembers.Member;
import io.muster.node.settings.MasterMembers.ReplicaPort;
import io.muster.node.status.AccessToken;
import io.muster.node.status.HttpPageServer;
import io.muster.node.version.PageContent;
import io.muster.node.version.PageIndex;
import io.muster.node.version.PagePart;
import io.muster.node.version.PageTransfer;
import io.muster.node.version.VersionFile;
import io.muster.node.version.VersionTransfer;
import io.muster.node.version.ZipFiles;
import org.agrona.CloseHelper;
import org.agrona.concurrent.CachedEpochClock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The contents of large pages on three replicas, which are reached over HTTP. */
class ContentKeeperTest
{
    private final CachedEpochClock clock = new CachedEpochClock();
    private final List<VersionFolder> folders = new ArrayList<>();
    private final List<HttpPageServer> servers = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();

    @TempDir
    private Path root;
    private Path token;
    private PageContent map;

    @BeforeEach
    void startTwoReplicas() throws IOException
    {
        token = Files.writeString(Files.createTempFile(root, "token", ""), AccessToken.random().value());
        map = contentOf("0123456789");
        start(0);
        start(0);
    }

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(servers);
    }

    @Test
    void shouldContinueACutUploadAfterARestartAndIgnoreRepeatedAndEarlyParts() throws IOException
    {
        assertEquals(4, store(map, 0, "0123"));
        assertEquals(4, store(map, 6, "67"));
        assertEquals(6, store(map, 2, "2345"));
        assertEquals(List.of(map), new PageTransfer(transfer(members)).lacking(List.of(map)));

        stop();
        List.of(servers, folders, members).forEach(List::clear);
        startTwoReplicas();

        assertEquals(6, store(map, 0, ""));
        assertEquals(PagePart.WHOLE, store(map, 6, "6789"));
        assertEquals("0123456789", Files.readString(fileOn(1, map)));
        assertEquals(PagePart.WHOLE, store(contentOf(""), 0, ""));
    }

    @Test
    void shouldDropBytesWithAnotherHash()
    {
        assertEquals(5, store(map, 0, "O1234"));
        assertEquals(0, store(map, 5, "56789"));

        assertFalse(Files.exists(fileOn(0, map)));
        assertEquals(PagePart.WHOLE, store(map, 0, "0123456789"));
    }

    @Test
    void shouldRefuseTheQueryIfOneReplicaHasNoRoom()
    {
        start(Long.MAX_VALUE);

        final String error = assertThrows(CodedException.class, () -> store(map, 0, "")).getMessage();

        assertTrue(error.contains("master-2: its disk has no room: the page needs 1 MiB more"), error);
    }

    @Test
    void shouldLeaveTheSpaceAtWhichTheMasterStopsWhateverElseIsSet() throws IOException
    {
        final VersionRoom room = new VersionRoom(root, root.toFile().getTotalSpace(), 0, 0);

        assertEquals(List.of(0L, 0L, 0L), List.of(room.forBundle(1), room.forPage(1), room.forScratch(1)));
    }

    @Test
    void shouldAskTheBudgetOfAServerForTheMissingBytes()
    {
        final VersionRoom room = new VersionRoom(root, 0, 0, 0);
        start(room);
        room.useBudget((neededBytes) -> neededBytes - 1);
        assertThrows(CodedException.class, () -> store(map, 0, ""));

        room.useBudget((neededBytes) -> neededBytes);
        assertEquals(PagePart.WHOLE, store(map, 0, "0123456789"));
    }

    @Test
    void shouldStoreOnAMajorityOnly()
    {
        start(0);
        servers.get(0).close();
        assertEquals(PagePart.WHOLE, store(map, 0, "0123456789"));

        servers.get(1).close();
        assertThrows(CodedException.class, () -> store(map, 0, ""));
    }

    @Test
    void shouldFetchMissedLostAndDamagedContentsBesideOneThatNobodyHas() throws IOException
    {
        store(map, 0, "0123456789");
        start(0);
        final Set<VersionFile> listed = Set.of(bundleOn(2, contentOf("lost"), map));
        final ContentKeeper keeper = keeperOf(2);
        pollTwice(keeper, listed);
        assertTrue(map.isIn(fileOn(2, map)));

        Files.delete(fileOn(2, map));
        pollTwice(keeper, listed);
        assertTrue(map.isIn(fileOn(2, map)));

        Files.writeString(fileOn(2, map), "O123456789");
        pollTwice(keeperOf(2), listed);
        assertTrue(map.isIn(fileOn(2, map)));
    }

    @Test
    void shouldDeleteOnlyWhatNoVersionAndNoUploadNeeds() throws IOException
    {
        final PageContent old = contentOf("old");
        store(map, 0, "0123456789");
        store(old, 0, "old");
        store(contentOf("cut"), 0, "c");
        final VersionFile kept = bundleOn(0, map);
        final ContentKeeper keeper = keeperOf(0);
        keeper.poll(Set.of(kept, bundleOn(0, map, old)), clock.time());

        clock.advance(VersionKeeper.UNUSED_MS_MAX - 1);
        keeper.poll(Set.of(kept), clock.time());
        assertTrue(Files.exists(fileOn(0, old)));
        pollTwice(keeper, Set.of(kept));
        assertFalse(Files.exists(fileOn(0, old)));
        assertEquals(2, fileOn(0, map).getParent().toFile().list().length);

        clock.advance(ContentFolder.UPLOAD_MS_MAX);
        keeper.poll(Set.of(kept), clock.time());
        assertEquals(List.of(map.hash()), List.of(fileOn(0, map).getParent().toFile().list()));
    }

    @Test
    void shouldRefuseAPartThatLeavesItsContent()
    {
        assertThrows(CodedException.class, () -> store(map, 8, "890"));
        assertThrows(CodedException.class, () -> store(map, -1, "0"));
        assertThrows(CodedException.class, () -> PagePart.decode(new byte[45]));
    }

    private void start(final long freeBytesMin)
    {
        start(new VersionRoom(root, 0, freeBytesMin, freeBytesMin));
    }

    private void start(final VersionRoom room)
    {
        final VersionFolder folder = new VersionFolder(root.resolve("master-" + folders.size()), room, clock);
        final HttpPageServer server = new HttpPageServer("127.0.0.1", 0, AccessToken.read("token", token))
            .command(PageTransfer.PUT, PagePart.REQUEST_BYTES_MAX, folder.contents()::put)
            .get(VersionTransfer.GET, folder::get).start(() -> {});
        members.add(new Member(folders.size(), "127.0.0.1", server.port() - ReplicaPort.STATUS.ordinal()));
        folders.add(folder);
        servers.add(server);
    }

    private VersionTransfer transfer(final List<Member> masters)
    {
        return new VersionTransfer(masters, token.toString(), PageKey.NONE);
    }

    private int store(final PageContent content, final int offset, final String text)
    {
        return new PageTransfer(transfer(members))
            .store(List.of(new PagePart(content, offset, text.getBytes(UTF_8))))[0];
    }

    private ContentKeeper keeperOf(final int member)
    {
        return new ContentKeeper(
            folders.get(member), transfer(members.stream().filter((it) -> it.memberId() != member).toList()));
    }

    private void pollTwice(final ContentKeeper keeper, final Set<VersionFile> listed)
    {
        clock.advance(60_000);
        keeper.poll(listed, clock.time());
        keeper.poll(listed, clock.time());
    }

    private VersionFile bundleOn(final int member, final PageContent... contents)
    {
        final PageIndex index = new PageIndex(new TreeMap<>());
        List.of(contents).forEach((content) -> index.files().put(content.hash() + ".bin", content));
        final VersionFile bundle = VersionFile.bundleOf(contents.length);
        folders.get(member).pathOf(bundle).getParent().toFile().mkdirs();
        ZipFiles.write(folders.get(member).pathOf(bundle), Set.of(PageIndex.ENTRY), (path) -> index::writeTo);
        return bundle;
    }

    private PageContent contentOf(final String text) throws IOException
    {
        return PageContent.of(Files.writeString(root.resolve("source"), text));
    }

    private Path fileOn(final int member, final PageContent content)
    {
        return content.in(root.resolve("master-" + member));
    }
}
