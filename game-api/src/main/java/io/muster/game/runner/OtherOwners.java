package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.Guild;
import io.muster.game.Saved;
import io.muster.game.limit.ListingIndex;
import io.muster.game.service.AccountView;
import io.muster.game.service.SeasonRank;
import io.muster.game.shared.OwnerView;
import io.muster.game.shared.Search;
import io.muster.game.shared.SearchPage;
import io.muster.game.shared.SharedOwner;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

import static java.nio.charset.StandardCharsets.UTF_8;

/** The reads of one run beyond its own owner. Each is a fact, so it is captured, and is no condition of the commit. */
record OtherOwners(RunningCall call, CallReads reads)
{
    private static final int NAMES_MAX = 256;

    static SharedOwner ownerOf(final String key)
    {
        return new SharedOwner(key.substring(0, key.indexOf('/')), key.substring(key.indexOf('/') + 1));
    }

    Map<Long, String> names(final Collection<Long> accountIds)
    {
        final SortedSet<Long> ids = new TreeSet<>(accountIds);
        call.refuseUnless(ids.size() <= NAMES_MAX, "PAYLOAD_TOO_LARGE", "a read has at most " + NAMES_MAX + " names");
        return ids.isEmpty() ? Map.of() : byAccount(reads.ask("names", ids.toArray()), String.class::cast);
    }

    private static <T> Map<Long, T> byAccount(final Object tree, final Function<Object, T> valueOf)
    {
        final Map<Long, T> values = new TreeMap<>();
        (tree == null ? Map.of() : (Map<?, ?>)tree)
            .forEach((id, value) -> values.put(Long.valueOf((String)id), valueOf.apply(value)));
        return values;
    }

    <T extends Record> SearchPage<T> list(final Search.Terms<T> terms)
    {
        final String collection = SavedDocuments.collectionOf(terms.record());
        call.refuseUnless(terms.cursor().isEmpty() || ListingIndex.Spot.of(terms.cursor()) != null,
            "ARGUMENTS_INVALID", "the cursor is not that of a page");
        final ListedFields fields = ListedFields.of(terms.record());
        final Map<String, Object> search = fields.treeOf(terms);
        final Map<String, Object> defaults = fields.defaultsOf(terms);
        // A call that 0.5 has captured has the answer to the search without defaults.
        if (!defaults.isEmpty() && !reads.knows("list", collection, search))
        {
            search.put("defaults", defaults);
        }
        final Map<?, ?> page = (Map<?, ?>)reads.ask("list", collection, search);
        final Map<SharedOwner, T> found = new LinkedHashMap<>();
        ((Map<?, ?>)page.get("found")).forEach((key, text) ->
            found.put(ownerOf((String)key), valueOf(terms.record(), Saved.MAIN, (String)text)));
        found.values().removeIf((it) -> !fields.meets(it, terms));
        return new SearchPage<>(found, (String)page.get("next"));
    }

    /** @param owner the id of an account, or the key of a shared owner. */
    private <T extends Record> Optional<T> load(final Object owner, final Class<T> record, final String name)
    {
        final String collection = SavedDocuments.collectionOf(record);
        call.requireLevelSeven();
        // A document may fill a whole fact, so the answer is its plain text.
        final String text = reads.fact("document " + Json.print(List.of(owner, collection, call.named(name))));
        return text.isEmpty() ? Optional.empty() : Optional.of(valueOf(record, name, text));
    }

    private static <T extends Record> T valueOf(final Class<T> record, final String name, final String text)
    {
        return SavedDocuments.read(
            record, new Document(SavedDocuments.collectionOf(record), name, 1, new UnsafeBuffer(text.getBytes(UTF_8))));
    }

    OwnerView about(final String key)
    {
        return new OwnerView()
        {
            @Override
            public <T extends Record> Optional<T> load(final Class<T> record)
            {
                return load(record, Saved.MAIN);
            }

            @Override
            public <T extends Record> Optional<T> load(final Class<T> record, final String name)
            {
                return OtherOwners.this.load(key, record, name);
            }

            @Override
            public long balance(final String asset)
            {
                return (Long)reads.ask("balance", key, call.named(asset));
            }

            @Override
            public Map<Long, Integer> members()
            {
                return byAccount(reads.ask("members", key), (rank) -> ((Long)rank).intValue());
            }
        };
    }

    AccountView about(final long accountId)
    {
        return new AccountView()
        {
            @Override
            public String name()
            {
                return names(List.of(accountId)).getOrDefault(accountId, "");
            }

            @Override
            public List<Long> friends()
            {
                return accounts("friends");
            }

            @Override
            public List<Long> blocked()
            {
                return accounts("blocked");
            }

            @Override
            public List<Long> party()
            {
                return accounts("party");
            }

            private List<Long> accounts(final String word)
            {
                return reads.ask(word, accountId) instanceof List<?> ids ?
                    ids.stream().map(Long.class::cast).toList() : List.of();
            }

            @Override
            public Guild guild()
            {
                return recordOf(reads.ask("guild", accountId), Guild.class).orElse(Guild.NONE);
            }

            @Override
            public Optional<SeasonRank> rank(final String board)
            {
                return recordOf(reads.ask("rank", accountId, call.wordOf(board)), SeasonRank.class);
            }

            @Override
            public <T extends Record> Optional<T> load(final Class<T> record, final String name)
            {
                SavedDocuments.collectionOf(record);
                JsonValues.require(record.getAnnotation(Saved.class).isPublic(), record.getSimpleName(),
                    "is private to its account; declare it with @Saved(isPublic = true)");
                return OtherOwners.this.load(accountId, record, name);
            }
        };
    }

    static <T> Optional<T> recordOf(final Object tree, final Class<T> record)
    {
        return Optional.ofNullable(tree)
            .map((it) -> record.cast(JsonValues.LENIENT.valueOf(it, record, record.getSimpleName())));
    }
}
