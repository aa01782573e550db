package io.muster.world.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.codecs.Keyword;
import io.muster.codecs.world.Owners;
import io.muster.game.limit.CallRules;
import io.muster.world.purchase.StoreName;
import io.muster.world.store.OwnerState;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Answers what a run wants to know beside the documents and balances of its owner. A question is the name of a document
 * of the collection of services, so its answer is captured with the run. No commit relies on an answer.
 */
record Facts(ServiceParts parts, long owner)
{
    /** @param question a word, and after a space its numbers or the JSON of its arguments. */
    CompletableFuture<String> answer(final String question)
    {
        final String[] words = question.split(" ");
        return switch (words[0])
        {
            case "offer" -> termsOf(Books.ownerOf(Long.parseLong(words[1])), words[2]);
            case "obstacle" -> parts.receivers.obstacleTo(owner, Long.parseLong(words[1]));
            case "response" -> Futures.of("");
            default ->
                Futures.orAway(answer(words[0], Task.read(question.substring(words[0].length()), JsonNode.class)))
                .thenApply((it) -> it == null ? "" : it instanceof String text ? text : Task.textOf(it));
        };
    }

    /** Returns a text, or what becomes JSON. The first argument is mostly an account's id or a shared owner's key. */
    private CompletableFuture<?> answer(final String word, final JsonNode arguments)
    {
        final long id = arguments.path(0).asLong();
        final String first = arguments.path(0).asText();
        final String second = arguments.path(1).asText();
        return switch (word)
        {
            case "names" -> parts.people.names(arguments.valueStream().map(JsonNode::asLong).toList());
            case "friends", "blocked" -> parts.people.related(id, word.equals("blocked"));
            case "guild" -> parts.people.guildOf(id);
            case "party" -> parts.people.partyOf(id);
            case "rank" -> parts.people.rankOf(id, second);
            case "members" -> parts.people.membersOf(Owners.guildIdOf(Owners.ofShared(first)));
            case "balance" -> read(Owners.ofShared(first), Set.of(), Set.of(second))
                .thenApply((state) -> state.balances().getOrDefault(second, 0L));
            case "document" -> arguments.path(0).isTextual() ? textOf(Owners.ofShared(first), arguments) :
                parts.people.isShown(id).thenCompose((isShown) -> isShown ? textOf(id, arguments) : Futures.of(""));
            case "list" -> parts.listings.page(first, arguments.path(1).toString());
            case "receipt" -> parts.verdicts.on(owner, StoreName.valueOf(first), second);
            default -> throw new IllegalArgumentException("a run asks for " + word);
        };
    }

    private CompletableFuture<String> textOf(final long other, final JsonNode arguments)
    {
        return read(other, Set.of(Keyword.of(arguments.path(1).asText())), Set.of()).thenApply((state) ->
            state.documents().stream().filter((it) -> it.name().equals(arguments.path(2).asText()))
            .map((it) -> new String(it.contents(), StandardCharsets.UTF_8)).findFirst().orElse(""));
    }

    private CompletableFuture<OwnerState> read(final long other, final Set<Long> collections, final Set<String> assets)
    {
        return parts.store.read(other, 0, collections, assets).thenApply((state) ->
        {
            Futures.requireUnlessDeleted(state.code());
            return state;
        });
    }

    /** Returns the JSON of an offer by this owner or to it, or an empty text. The terms of an offer never change. */
    private CompletableFuture<String> termsOf(final long maker, final String offerId)
    {
        return Books.read(parts.store, maker).thenApply((books) ->
            Optional.ofNullable(books.waiting(Reservations.offerKey(offerId))).map(Task::of)
            .filter((it) -> maker == owner || CallRules.mayAccept(owner, parts.nowMs(), it.account(), it.timeMs()))
            .map((it) -> new String(Task.bytesOf(it.terms()), StandardCharsets.UTF_8)).orElse(""));
    }
}
