package io.muster.world.document;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.BalancesReadDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CollectionDeclaredDecoder;
import io.muster.codecs.CollectionDeclaredEncoder;
import io.muster.codecs.DeleteDocumentDecoder;
import io.muster.codecs.DeleteDocumentEncoder;
import io.muster.codecs.DocumentReadDecoder;
import io.muster.codecs.DocumentWrittenDecoder;
import io.muster.codecs.DocumentsListedDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.ListDocumentsDecoder;
import io.muster.codecs.ListDocumentsEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerReplyDecoder;
import io.muster.codecs.ReadBalancesDecoder;
import io.muster.codecs.ReadBalancesEncoder;
import io.muster.codecs.ReadDocumentDecoder;
import io.muster.codecs.ReadDocumentEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.WriteDocumentDecoder;
import io.muster.codecs.WriteDocumentEncoder;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import io.muster.world.profile.BannedProfiles;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.MemoryStore;
import io.muster.world.store.Write;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** The reads and writes of players, on a store in memory. */
class PlayerCallsTest implements WorldBackend
{
    private static final long ADA = 7;
    private static final long BOB = 8;
    private static final long VISITOR = 0;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder encoder = new MessageHeaderEncoder();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Queue<DirectBuffer> replies = new ArrayDeque<>();
    private final MemoryStore store = new MemoryStore(() -> 1);
    private final Outbox outbox = new Outbox(() -> { });
    private final DeclaredCollections collections = new DeclaredCollections();
    private final Set<Long> banned = new HashSet<>();
    private final PlayerReads reads = new PlayerReads(store, outbox, collections, new BannedProfiles(banned));
    private final PlayerWrites writes = new PlayerWrites(store, outbox, collections);

    private long mutedUntilMs;

    @BeforeEach
    void declare()
    {
        declare("notes", StoreLimits.DOCUMENT_BYTES_MAX, BooleanType.FALSE, BooleanType.TRUE);
        declare("profile", 4, BooleanType.TRUE, BooleanType.TRUE);
        declare("saves", 4, BooleanType.FALSE, BooleanType.FALSE);
    }

    @Test
    void shouldStoreADocumentOnlyOnceAllItsPartsHaveArrivedInOrder()
    {
        write(ADA, "notes", 1, 6, 0, "ab");
        write(ADA, "notes", 1, 6, 4, "ef");
        assertNull(reply());

        write(ADA, "notes", 1, 6, 0, "ab");
        write(BOB, "notes", 1, 6, 2, "XX");
        write(ADA, "notes", 1, 6, 2, "cd");
        write(ADA, "notes", 1, 6, 4, "ef");

        assertEquals(1, writtenVersion());
        assertEquals("abcdef", new String(store.peek(ADA).documents().get(0).contents(), StandardCharsets.UTF_8));
    }

    @Test
    void shouldListManyBalancesOfOneMomentInPagesAndRefuseThemToAnOlderSdk()
    {
        grantKinds(0, StoreLimits.OWNER_BALANCES_MAX);
        listBalances(BooleanType.FALSE, 0, 0);
        assertEquals(StoreLimits.OWNER_BALANCES_MAX, balances().balances().count());
        grantKinds(StoreLimits.OWNER_BALANCES_MAX, 700);
        listBalances(BooleanType.FALSE, 0, 0);
        assertEquals(RefusalCode.PAYLOAD_TOO_LARGE, refusal());

        listBalances(BooleanType.TRUE, 0, 0);
        final int start = balances().balances().count();
        grantKinds(700, 701);

        listBalances(BooleanType.TRUE, start, 700);
        assertEquals(700 - start, balances().balances().count());
        listBalances(BooleanType.TRUE, start, 699);
        final BalancesReadDecoder again = balances();
        assertEquals(List.of(701L, "0".repeat(48)), List.of(again.version(), again.balances().next().asset()));
    }

    private void grantKinds(final int first, final int end)
    {
        store.commit(Commit.of(ADA, IntStream.range(first, end)
            .mapToObj((i) -> Change.add(String.format(Locale.ROOT, "%048d", i), 1, "")).toArray(Change[]::new)));
    }

    private void listBalances(final BooleanType takesParts, final int start, final long version)
    {
        new ReadBalancesEncoder().wrapAndApplyHeader(buffer, 0, encoder).takesParts(takesParts).start(start)
            .version(version);
        reads.on(caller(ADA), new ReadBalancesDecoder().wrapAndApplyHeader(buffer, 0, header));
    }

    private BalancesReadDecoder balances()
    {
        return new BalancesReadDecoder().wrapAndApplyHeader(reply(), 0, header);
    }

    @Test
    void shouldDropTheOldestIncompleteDocumentForANewOne()
    {
        LongStream.rangeClosed(1, PlayerUploads.UPLOADS_MAX + 1).forEach((id) -> write(id, "notes", 1, 2, 0, "a"));

        write(1, "notes", 1, 2, 1, "b");
        assertNull(reply());
        write(2, "notes", 1, 2, 1, "b");
        assertEquals(1, writtenVersion());
    }

    @Test
    void shouldLetAMutedPlayerWriteOnlyPrivateDocuments()
    {
        mutedUntilMs = Long.MAX_VALUE;
        write(ADA, "profile", 1, 4, 0, "rude");
        assertEquals(RefusalCode.MUTED, refusal());

        write(ADA, "notes", 2, 4, 0, "rude");
        assertEquals(1, writtenVersion());
    }

    @Test
    void shouldLetAMutedPlayerDeleteAPublicDocument()
    {
        put("profile", "doc", new byte[1], 1);
        mutedUntilMs = Long.MAX_VALUE;
        new DeleteDocumentEncoder().wrapAndApplyHeader(buffer, 0, encoder).writer(5).number(1)
            .collection(Keyword.of("profile")).expectedVersion(StoreLimits.ANY_VERSION).name("doc");
        writes.on(caller(ADA), new DeleteDocumentDecoder().wrapAndApplyHeader(buffer, 0, header));

        assertEquals(List.of(), store.peek(ADA).documents());
    }

    @Test
    void shouldHideThePublicDocumentsOfAnAccountWhileItIsBanned()
    {
        write(ADA, "profile", 1, 4, 0, "rude");
        assertEquals(1, writtenVersion());
        banned.add(ADA);
        read(BOB, ADA, "profile", 0);
        assertEquals(RefusalCode.DOCUMENT_UNKNOWN, refusal());

        banned.clear();
        read(BOB, ADA, "profile", 0);
        assertEquals(4, part().totalBytes());
    }

    @Test
    void shouldNotReplyToAWriteWhoseResultIsUnknownAndApplyItsRepetitionOnce()
    {
        store.loseNextReply();
        write(ADA, "notes", 1, 1, 0, "a");
        assertNull(reply());

        write(ADA, "notes", 1, 1, 0, "a");
        assertEquals(1, writtenVersion());

        write(ADA, "notes", 2, 1, 0, "b");
        assertEquals(RefusalCode.VERSION_CONFLICT, refusal());
    }

    @Test
    void shouldRefuseWritesThatTheCollectionDoesNotAllow()
    {
        write(VISITOR, "notes", 1, 1, 0, "a");
        write(ADA, "other", 1, 1, 0, "a");
        write(ADA, "saves", 1, 1, 0, "a");
        write(ADA, "ratings", 1, 1, 0, "a");
        write(ADA, "profile", 1, 5, 0, "a");
        write(ADA, "notes", 1, 1, Integer.MAX_VALUE, "a");

        assertEquals(List.of(RefusalCode.ACCOUNT_REQUIRED, RefusalCode.COLLECTION_UNKNOWN,
            RefusalCode.COLLECTION_READ_ONLY, RefusalCode.COLLECTION_READ_ONLY, RefusalCode.DOCUMENT_TOO_LARGE,
            RefusalCode.WRITE_MALFORMED), Stream.generate(this::refusal).limit(6).toList());
        assertEquals(List.of(), store.owners());
    }

    @Test
    void shouldDeleteOnlyInAWritableCollection()
    {
        put("saves", "doc", new byte[1], 1);
        put("notes", "doc", new byte[1], 2);

        for (final String collection : List.of("saves", "notes"))
        {
            new DeleteDocumentEncoder().wrapAndApplyHeader(buffer, 0, encoder).writer(5).number(1)
                .collection(Keyword.of(collection)).expectedVersion(StoreLimits.ANY_VERSION).name("doc");
            writes.on(caller(ADA), new DeleteDocumentDecoder().wrapAndApplyHeader(buffer, 0, header));
        }

        assertEquals(RefusalCode.COLLECTION_READ_ONLY, refusal());
        assertEquals(
            List.of(Keyword.of("saves")), store.peek(ADA).documents().stream().map(Document::collection).toList());
    }

    @Test
    void shouldLetOthersReadOnlyPublicDocuments()
    {
        put("profile", "doc", new byte[3], 1);
        put("saves", "doc", new byte[3], 2);

        read(VISITOR, ADA, "profile", 0);
        assertEquals(3, part().partLength());
        read(BOB, ADA, "saves", 0);
        assertEquals(RefusalCode.OWNER_FOREIGN, refusal());
        read(VISITOR, 0, "profile", 0);
        assertEquals(RefusalCode.ACCOUNT_REQUIRED, refusal());
        read(BOB, 0, "saves", 0);
        assertEquals(RefusalCode.DOCUMENT_UNKNOWN, refusal());
        store.setAway(true);
        read(ADA, 0, "saves", 0);
        assertEquals(RefusalCode.STORE_AWAY, refusal());
    }

    @Test
    void shouldKeepTheDocumentsOfAGuildPrivateIfAPublicCollectionHasTheSameName()
    {
        declare("guild", 4, BooleanType.TRUE, BooleanType.TRUE);
        store.write(new Write(Owners.ofGuild(9), 1, 1, 0, 0, false,
            List.of(Change.put(Keyword.of("guild"), "doc", StoreLimits.ANY_VERSION, new byte[3]))));

        read(BOB, Owners.ofGuild(9), "guild", 0);

        assertEquals(RefusalCode.OWNER_FOREIGN, refusal());
    }

    @Test
    void shouldReadALongDocumentInParts()
    {
        put("notes", "doc", new byte[20_000], 1);

        IntStream.of(0, 16_384, 30_000).forEach((start) -> read(ADA, 0, "notes", start));

        assertEquals(
            List.of(16_384, 3_616, 0), Stream.generate(() -> part().partLength()).limit(3).toList());
    }

    @Test
    void shouldListDocumentsInPages()
    {
        IntStream.range(100, 400).forEach((i) -> put("notes", "doc-" + i, new byte[1], i));

        final DocumentsListedDecoder first = listAfter("");
        final DocumentsListedDecoder second = listAfter("doc-355");

        assertEquals(List.of(BooleanType.TRUE, BooleanType.FALSE), List.of(first.hasMore(), second.hasMore()));
        assertEquals(256, first.documents().count());
        assertEquals("doc-356", second.documents().next().name());
    }

    private void declare(final String name, final int bytesMax, final BooleanType isPublic, final BooleanType writable)
    {
        new CollectionDeclaredEncoder().wrapAndApplyHeader(buffer, 0, encoder).collection(Keyword.of(name))
            .bytesMax(bytesMax).isPublic(isPublic).isWritable(writable);
        collections.on(new CollectionDeclaredDecoder().wrapAndApplyHeader(buffer, 0, header));
    }

    private void put(final String collection, final String name, final byte[] contents, final long number)
    {
        store.write(new Write(ADA, 1, number, 0, 0, false,
            List.of(Change.put(Keyword.of(collection), name, StoreLimits.ANY_VERSION, contents))));
    }

    private void write(
        final long accountId,
        final String collection,
        final long number,
        final int totalBytes,
        final int start,
        final String part)
    {
        new WriteDocumentEncoder().wrapAndApplyHeader(buffer, 0, encoder).writer(5).number(number)
            .collection(Keyword.of(collection)).expectedVersion(StoreLimits.ABSENT).totalBytes(totalBytes).start(start)
            .name("doc").putPart(part.getBytes(StandardCharsets.UTF_8), 0, part.length());
        writes.on(caller(accountId), new WriteDocumentDecoder().wrapAndApplyHeader(buffer, 0, header));
    }

    private void read(final long accountId, final long owner, final String collection, final int start)
    {
        new ReadDocumentEncoder().wrapAndApplyHeader(buffer, 0, encoder).owner(owner).collection(Keyword.of(collection))
            .start(start).name("doc");
        reads.on(caller(accountId), new ReadDocumentDecoder().wrapAndApplyHeader(buffer, 0, header));
    }

    private DocumentsListedDecoder listAfter(final String name)
    {
        new ListDocumentsEncoder().wrapAndApplyHeader(buffer, 0, encoder).collection(Keyword.of("notes"))
            .afterName(name);
        reads.on(caller(ADA), new ListDocumentsDecoder().wrapAndApplyHeader(buffer, 0, header));
        return new DocumentsListedDecoder().wrapAndApplyHeader(reply(), 0, header);
    }

    private Caller caller(final long accountId)
    {
        return new Caller(3, 1, 1, accountId, 0, 0, 0, 0, 0, mutedUntilMs, 0, 0);
    }

    private DocumentReadDecoder part()
    {
        return new DocumentReadDecoder().wrapAndApplyHeader(reply(), 0, header);
    }

    private long writtenVersion()
    {
        return new DocumentWrittenDecoder().wrapAndApplyHeader(reply(), 0, header).version();
    }

    private RefusalCode refusal()
    {
        return new CallRefusedDecoder().wrapAndApplyHeader(reply(), 0, header).code();
    }

    private DirectBuffer reply()
    {
        outbox.flush(this);
        return replies.poll();
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer packet, final int length)
    {
        final PlayerReplyDecoder reply = new PlayerReplyDecoder().wrapAndApplyHeader(packet, 0, header);
        final byte[] message = new byte[reply.messageLength()];
        reply.getMessage(message, 0, message.length);
        replies.add(new UnsafeBuffer(message));
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        return 0;
    }

    @Override
    public boolean sendCommand(final DirectBuffer command, final int offset, final int length)
    {
        return false;
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
    }
}
