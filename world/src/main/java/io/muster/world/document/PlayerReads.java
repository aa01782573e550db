package io.muster.world.document;

import io.muster.codecs.BooleanType;
import io.muster.codecs.DocumentPartEncoder;
import io.muster.codecs.DocumentReadEncoder;
import io.muster.codecs.DocumentsListedEncoder;
import io.muster.codecs.ListDocumentsDecoder;
import io.muster.codecs.ReadBalancesDecoder;
import io.muster.codecs.ReadDocumentDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.Owners;
import io.muster.world.link.Caller;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Document;
import io.muster.world.store.OwnerState;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Handles the calls with which players read documents and balances. A read fails at once while the store is away. */
public final class PlayerReads
{
    private static final int PART_BYTES = DocumentPartEncoder.lengthMaxValue();
    /** A page with this many of the longest names is as long as a part. */
    private static final int PAGE_DOCUMENTS = 256;

    private final Store store;
    private final Outbox outbox;
    private final DeclaredCollections collections;
    private final Profiles profiles;
    private final BalancePages balances;

    public PlayerReads(
        final Store store,
        final Outbox outbox,
        final DeclaredCollections collections,
        final Profiles profiles)
    {
        this.store = store;
        this.outbox = outbox;
        this.collections = collections;
        this.profiles = profiles;
        balances = new BalancePages(store, outbox);
    }

    public void on(final Caller caller, final ReadDocumentDecoder call)
    {
        final long owner = call.owner() == 0 ? caller.accountId() : call.owner();
        final int start = call.start();
        final String name = call.name();
        final RefusalCode code =
            start < 0 || owner < 0 ? RefusalCode.FRAME_MALFORMED : refusalOf(caller, owner, call.collection());
        final Set<Long> wanted = Set.of(call.collection());

        // Documents stay readable while the database of accounts is away.
        profiles.bannedAmong(code != RefusalCode.NONE || owner == caller.accountId() ? List.of() : List.of(owner))
            .exceptionally((away) -> Set.of())
            .thenAccept((banned) -> read(caller, code, owner, wanted, (state) -> state.documents().stream()
                .filter((document) -> banned.isEmpty() && document.name().equals(name)).findFirst()
                .ifPresentOrElse(
                    (document) -> replyWithPart(caller, document, start),
                    () -> outbox.refuse(caller, RefusalCode.DOCUMENT_UNKNOWN))));
    }

    /** A start beyond the end is no error: the document has become shorter, and the new version shows that. */
    public void replyWithPart(final Caller caller, final Document document, final int start)
    {
        final byte[] contents = document.contents();
        final int from = Math.min(start, contents.length);
        outbox.reply(caller, (buffer, header) -> new DocumentReadEncoder().wrapAndApplyHeader(buffer, 0, header)
            .callId(caller.callId()).version(document.version()).totalBytes(contents.length)
            .putPart(contents, from, Math.min(PART_BYTES, contents.length - from)).limit());
    }

    public void on(final Caller caller, final ListDocumentsDecoder call)
    {
        final String afterName = call.afterName();
        final RefusalCode code = refusalOf(caller, caller.accountId(), call.collection());
        read(caller, code, caller.accountId(), Set.of(call.collection()), (state) -> replyWithPage(
            caller, state.documents().stream().filter((it) -> it.name().compareTo(afterName) > 0).toList()));
    }

    /** Replies with the first page of some documents. */
    public void replyWithPage(final Caller caller, final List<Document> left)
    {
        final List<Document> page = left.subList(0, Math.min(PAGE_DOCUMENTS, left.size()));
        outbox.reply(caller, (buffer, header) ->
        {
            final DocumentsListedEncoder reply = new DocumentsListedEncoder().wrapAndApplyHeader(buffer, 0, header)
                .callId(caller.callId()).hasMore(page.size() < left.size() ? BooleanType.TRUE : BooleanType.FALSE);
            final DocumentsListedEncoder.DocumentsEncoder documents = reply.documentsCount(page.size());
            page.forEach((it) ->
                documents.next().version(it.version()).totalBytes(it.contents().length).name(it.name()));
            return reply.limit();
        });
    }

    public void on(final Caller caller, final ReadBalancesDecoder call)
    {
        balances.on(caller, call);
    }

    /** Replies with the balances of a guild, which fit into one page. */
    public void replyWithBalances(final Caller caller, final OwnerState state)
    {
        balances.reply(caller, state, 0, false);
    }

    private RefusalCode refusalOf(final Caller caller, final long owner, final long collection)
    {
        final DeclaredCollections.Declaration declaration = collections.get(collection);
        if (owner == 0)
        {
            return RefusalCode.ACCOUNT_REQUIRED;
        }
        if (declaration == null)
        {
            return RefusalCode.COLLECTION_UNKNOWN;
        }
        // A declaration is about accounts. The documents of a guild stay private in a collection of the same name.
        return owner == caller.accountId() || declaration.isPublic() && Owners.isAccount(owner) ?
            RefusalCode.NONE : RefusalCode.OWNER_FOREIGN;
    }

    /** Reads some collections, or else the balances. Refuses the call if there is a code or the read fails. */
    public void read(
        final Caller caller,
        final RefusalCode code,
        final long owner,
        final Set<Long> wanted,
        final Consumer<OwnerState> reply)
    {
        if (code != RefusalCode.NONE)
        {
            outbox.refuse(caller, code);
            return;
        }
        store.read(owner, 0, wanted, wanted.isEmpty() ? null : Set.of()).thenAccept((state) ->
        {
            if (state.code() == RefusalCode.NONE)
            {
                reply.accept(state);
            }
            else
            {
                outbox.refuse(caller, state.code());
            }
        });
    }
}
