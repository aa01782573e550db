package io.muster.world.service;

import io.muster.game.limit.CallRules;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Answers what a run wants to know beside the documents and balances of its owner. A question is the name of a document
 * of the collection of services, so its answer is captured with the run. No commit relies on an answer.
 */
record Facts(ServiceParts parts, long owner)
{
    /** @param question a word and its numbers, with spaces between them. */
    CompletableFuture<String> answer(final String question)
    {
        final String[] words = question.split(" ");
        return switch (words[0])
        {
            case "offer" -> termsOf(Books.ownerOf(Long.parseLong(words[1])), words[2]);
            case "obstacle" -> parts.receivers.obstacleTo(owner, Long.parseLong(words[1]));
            default -> throw new IllegalArgumentException("a run asks for " + question);
        };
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
