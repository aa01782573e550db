package io.muster.world.operator;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.node.time.RunClock;
import io.muster.world.account.AccountOperations;
import io.muster.world.service.OwnerSample;
import io.muster.world.store.Document;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListPage;
import io.muster.world.store.ListRange;
import io.muster.world.store.NewEntry;
import io.muster.world.store.OwnerState;
import io.muster.world.store.PackedText;
import io.muster.world.store.Retention;
import io.muster.world.store.Store;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

/** The commands for the check of a release: the history of shapes, and a sample of the stored documents. */
public record ReleasePages(AccountOperations accounts, Store store)
{
    /** Each entry is a compressed text, which only the console understands. */
    private static final ListKey HISTORY = new ListKey(Owners.ofService("releases"), "shapes");
    /** Beyond this number the oldest entries are dropped. */
    private static final Retention RETENTION = new Retention(100_000, Retention.FOR_EVER);
    private static final int BODY_BYTES_MAX = 1 << 20;
    /** A sample ends at the first of these limits. */
    private static final int SAMPLED_ACCOUNTS_MAX = 1_000;
    private static final int SAMPLED_BYTES_MAX = 8 << 20;
    /** The time for listing accounts, and then for reading their documents. */
    private static final long STAGE_NS_MAX = TimeUnit.SECONDS.toNanos(4);

    public void addTo(final OperatorPages pages)
    {
        pages.add("/releases/history", this::history);
        pages.add("/releases/remember", BODY_BYTES_MAX, this::remember);
        pages.add("/releases/sample", this::sample);
    }

    /** Returns the texts {@code after} a number, and {@code next} if more may follow. */
    private ObjectNode history(final JsonNode request)
    {
        final ListPage page = OperatorPages.await(
            store.page(HISTORY, ListRange.after(request.path("after").asLong(), ListRange.ENTRIES_MAX)));
        require(page.code());
        final ObjectNode reply = JSON.createObjectNode();
        page.entries().forEach((entry) -> reply.withArray("items").add(PackedText.unpack(entry.contents(), 0)));
        return page.entries().size() < ListRange.ENTRIES_MAX ? reply :
            reply.put("next", page.entries().get(ListRange.ENTRIES_MAX - 1).number());
    }

    /** Appends a text, unless the history has the same text. */
    private ObjectNode remember(final JsonNode request)
    {
        final String text = request.path("text").asText();
        require(OperatorPages.await(
            store.append(HISTORY, RETENTION, List.of(new NewEntry(TextHash.of(text), PackedText.pack(text))))).code());
        return JSON.createObjectNode();
    }

    private static void require(final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            throw OperatorPages.errorOf(code);
        }
    }

    /** Returns documents of some {@code collections}. */
    private ObjectNode sample(final JsonNode request)
    {
        final Set<Long> collections = request.path("collections").valueStream().map(JsonNode::asText)
            .filter(Keyword::isKeyword).map(Keyword::of).filter((it) -> !StoreLimits.isInternal(it))
            .collect(Collectors.toSet());
        final Map<Long, String> keys = new TreeMap<>();
        OperatorPages.await(OwnerSample.keys(store)).forEach((it) -> keys.put(Owners.ofShared(it), it));
        final List<Long> ids = Stream.concat(keys.keySet().stream(), sampledAccounts().stream()).toList();
        final ObjectNode reply = JSON.createObjectNode();
        final long endNs = RunClock.INSTANCE.nanoTime() + STAGE_NS_MAX;
        for (int i = 0, bytes = 0; i < ids.size() && bytes < SAMPLED_BYTES_MAX &&
            RunClock.INSTANCE.nanoTime() - endNs < 0; i++)
        {
            final long id = ids.get(i);
            final OwnerState state =
                OperatorPages.await(store.read(id == 0 ? Owners.ofService("services") : id, 0, collections));
            require(state.code() == RefusalCode.OWNER_DELETED ? RefusalCode.NONE : state.code());
            for (final Document document : state.documents())
            {
                final ObjectNode item = reply.withArray("items").addObject()
                    .put("account", keys.containsKey(id) ? 0 : id).put("owner", keys.get(id))
                    .put("collection", Keyword.text(document.collection())).put("name", document.name())
                    .put("text", new String(document.contents(), UTF_8));
                bytes += item.toString().length();
            }
        }
        return reply;
    }

    /** Old accounts have the oldest documents, so the newest accounts alone would be a poor sample. */
    private List<Long> sampledAccounts()
    {
        final TreeMap<Long, Long> byHash = new TreeMap<>();
        final long endNs = RunClock.INSTANCE.nanoTime() + STAGE_NS_MAX;
        List<Long> page = List.of(0L);
        while (!page.isEmpty() && RunClock.INSTANCE.nanoTime() - endNs < 0)
        {
            page = OperatorPages.await(accounts.ids(page.get(page.size() - 1), SAMPLED_ACCOUNTS_MAX));
            page.forEach((id) -> byHash.put(TextHash.mix(id), id));
            while (byHash.size() > SAMPLED_ACCOUNTS_MAX)
            {
                byHash.pollLastEntry();
            }
        }
        return Stream.concat(Stream.of(0L), byHash.values().stream()).toList();
    }
}
