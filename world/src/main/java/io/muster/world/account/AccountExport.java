package io.muster.world.account;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.ChatKind;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.chat.Chat;
import io.muster.world.chat.StoredMessage;
import io.muster.world.chat.WrittenChannels;
import io.muster.world.friend.FriendLists;
import io.muster.world.friend.FriendRefusal;
import io.muster.world.profile.Profiles;
import io.muster.world.store.Document;
import io.muster.world.store.DueNames;
import io.muster.world.store.ListEntry;
import io.muster.world.store.ListKey;
import io.muster.world.store.ListRange;
import io.muster.world.store.Store;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Writes an account and all that it owns in the store as JSON, without its secrets. */
public final class AccountExport
{
    /** The newest entries of the ledger that an export contains. With more, {@code isLedgerComplete} is false. */
    private static final int ENTRIES_MAX = 50_000;
    private static final int PAGE_ENTRIES = 1_000;

    private AccountExport()
    {
    }

    static CompletableFuture<ObjectNode> of(
        final Account account, final Store store, final Profiles profiles, final long nowMs)
    {
        AccountRefusal.require(account.state() == AccountState.ACTIVE || account.state() == AccountState.BANNED,
            RefusalCode.OWNER_DELETED);
        final ObjectNode json = JsonNodeFactory.instance.objectNode().put("format", 1).put("exportedMs", nowMs);
        json.set("account", account.toJson());
        return store.read(account.id(), 0, null).thenCompose((state) ->
        {
            AccountRefusal.require(state.code() == RefusalCode.NONE, state.code());
            new TreeMap<>(state.balances()).forEach(json.putObject("balances")::put);
            final ArrayNode documents = json.putArray("documents");
            state.documents().stream().filter((document) -> !StoreLimits.isInternal(document.collection()))
                .forEach((document) -> write(document, documents.addObject()));
            final ArrayNode waiting = json.putArray("waitingWork");
            state.documents().stream().filter((it) -> it.collection() == StoreLimits.INBOX ||
                DueNames.dueMsOf(it.collection(), it.name()) != Long.MAX_VALUE && !DueNames.isAlarm(it))
                .forEach((document) -> write(withoutFailure(document), waiting.addObject()));
            return new FriendLists(store).toJson(account.id(), profiles).exceptionally((error) ->
            {
                throw new AccountRefusal(FriendRefusal.codeOf(error));
            });
        }).thenCompose((friends) ->
        {
            json.set("friends", friends);
            return addLedger(store, account.id(), Long.MAX_VALUE, json.putArray("ledger"));
        }).thenApply((isComplete) -> json.put("isLedgerComplete", isComplete))
            .thenCompose((ignored) -> addMessages(store, account.id(), json.putObject("messages")))
            .thenCompose((ignored) -> addTexts(store, account.id(), StoreLimits.NOTICES, json))
            .thenCompose((ignored) -> addTexts(store, account.id(), StoreLimits.PURCHASES, json))
            .thenCompose((ignored) -> addChannelMessages(store, account.id(), json.putArray("channelMessages")))
            .thenApply((ignored) -> json);
    }

    /** Adds the logins whose tokens are stored, and the times of recent wrong passwords. */
    static ObjectNode addLogins(final AccountRows rows, final long id, final ObjectNode json)
    {
        final ArrayNode logins = json.putArray("logins");
        rows.tokens(id).forEach((it) -> logins.addObject().put("number", it.number())
            .put("credentialId", it.credentialId()).put("expiresMs", it.expiresMs()));
        rows.guesses(id).stream().map(AccountRows.GuessRow::timeMs).forEach(json.putArray("wrongPasswordsMs")::add);
        return json;
    }

    /** The last member of failed work has the key of its random numbers. */
    private static Document withoutFailure(final Document work)
    {
        final String json = new String(work.contents(), StandardCharsets.UTF_8);
        return new Document(work.collection(), work.name(), work.version(),
            json.replaceFirst("(?s),\"failure\":\\{.*", "}").getBytes(StandardCharsets.UTF_8));
    }

    private static void write(final Document document, final ObjectNode json)
    {
        json.put("collection", Keyword.text(document.collection())).put("name", document.name())
            .put("version", document.version());
        final String text = new String(document.contents(), StandardCharsets.UTF_8);
        if (Arrays.equals(text.getBytes(StandardCharsets.UTF_8), document.contents()))
        {
            json.put("text", text);
        }
        else
        {
            json.put("base64", Base64.getEncoder().encodeToString(document.contents()));
        }
    }

    private static CompletableFuture<Void> addMessages(final Store store, final long owner, final ObjectNode json)
    {
        return CompletableFuture.allOf(Stream.of(ChatKind.values()).filter(ChatChannels::isPersonal)
            .map((kind) -> Chat.listOf(ChatChannels.of(kind, owner)))
            .map((list) -> addMessages(store, list, 0, json.putArray(list.name())::add))
            .toArray(CompletableFuture<?>[]::new));
    }

    private static CompletableFuture<Void> addTexts(
        final Store store, final long id, final String list, final ObjectNode export)
    {
        final ArrayNode json = export.putArray(list);
        return addEntries(store, new ListKey(id, list), 0, (it) ->
            json.addObject().put("timeMs", it.timeMs()).put("text", new String(it.contents(), StandardCharsets.UTF_8)));
    }

    /** Reads one channel after the other, so that an export does not fill the queues of the store. */
    private static CompletableFuture<Void> addChannelMessages(final Store store, final long id, final ArrayNode json)
    {
        final Set<Long> channels = new TreeSet<>();
        return addEntries(store, WrittenChannels.listOf(id), 0, (it) -> channels.add(WrittenChannels.channelOf(it)))
            .thenCompose((listed) ->
            {
                CompletableFuture<Void> done = CompletableFuture.completedFuture(null);
                for (final long channel : channels)
                {
                    done = done.thenCompose((ignored) -> addMessages(store, Chat.listOf(channel), 0, (message) ->
                    {
                        if (message.path("accountId").asLong() == id)
                        {
                            json.add(message.put("channel", ChatChannels.text(channel)));
                        }
                    }));
                }
                return done;
            });
    }

    /** Passes on the messages of a channel above a number, in their order. */
    public static CompletableFuture<Void> addMessages(
        final Store store, final ListKey list, final long after, final Consumer<ObjectNode> messages)
    {
        return addEntries(store, list, after, (entry) -> Optional.of(StoredMessage.of(entry))
            .filter(StoredMessage::isMessage).map(StoredMessage::toJson).ifPresent(messages));
    }

    /** A guild that has ended has no entries. */
    private static CompletableFuture<Void> addEntries(
        final Store store, final ListKey list, final long after, final Consumer<ListEntry> entries)
    {
        return store.page(list, ListRange.after(after, ListRange.ENTRIES_MAX)).thenCompose((page) ->
        {
            AccountRefusal.require(page.code() == RefusalCode.NONE ||
                page.code() == RefusalCode.OWNER_DELETED && !Owners.isAccount(list.owner()), page.code());
            page.entries().forEach(entries);
            return page.entries().size() < ListRange.ENTRIES_MAX ? CompletableFuture.completedFuture(null) :
                addEntries(store, list, page.entries().get(ListRange.ENTRIES_MAX - 1).number(), entries);
        });
    }

    /** Adds the entries below a number. @return true if all were added. */
    private static CompletableFuture<Boolean> addLedger(
        final Store store, final long owner, final long beforeEntry, final ArrayNode entries)
    {
        return store.ledger(owner, beforeEntry, PAGE_ENTRIES).exceptionally((error) ->
        {
            throw new AccountRefusal(RefusalCode.STORE_AWAY);
        }).thenCompose((page) ->
        {
            if (page.isEmpty() || entries.size() >= ENTRIES_MAX)
            {
                return CompletableFuture.completedFuture(page.isEmpty());
            }
            page.forEach((it) -> entries.add(it.toJson()));
            return addLedger(store, owner, page.get(page.size() - 1).entry(), entries);
        });
    }
}
