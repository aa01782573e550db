package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Change;
import org.agrona.DirectBuffer;

import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * All that a run of a call depends on, beside its version.
 *
 * @param trigger     PLAYER, BACKEND, JOB or the name of a {@link io.muster.game.service.Hook}.
 * @param name        the method of the first three, the record of a timer, or empty.
 * @param arguments   JSON: an object with the parameters of the first two, or the value of a hook.
 * @param key         for the random numbers.
 * @param account     has a document with the version 0 for a document that does not exist.
 * @param collections those of which the account has all documents; null if it has all of every collection.
 */
public record CallInput(
    long id,
    String trigger,
    String name,
    String arguments,
    long nowMs,
    DirectBuffer key,
    Account account,
    Set<String> collections)
{
    /** The collection under which effects and messages name facts. */
    public static final String FACTS = ".muster";

    /**
     * Creates an input that may lack balances, and may have facts.
     *
     * @param assets         those whose balances the account has, also if they are 0; null if it has all.
     * @param facts          returns the answer to a question about something outside the account, or null if unknown.
     * @param resultBytesMax the longest result that the caller can receive; 0 for the rules of feature level 6.
     */
    public CallInput(
        final long id,
        final String trigger,
        final String name,
        final String arguments,
        final long nowMs,
        final DirectBuffer key,
        final Account account,
        final Set<String> collections,
        final Set<String> assets,
        final UnaryOperator<String> facts,
        final int resultBytesMax)
    {
        this(id, trigger, name, arguments, nowMs, key, account,
            new InputScope(collections, assets, facts, resultBytesMax));
    }

    /** Returns the name under which a run has the answer to a question. Only a short question is its own name. */
    public static String nameOfFact(final String question)
    {
        final byte[] bytes = question.getBytes(UTF_8);
        return bytes.length <= Change.NAME_BYTES_MAX ? question : "#" + UUID.nameUUIDFromBytes(bytes);
    }

    InputScope scope()
    {
        return collections instanceof InputScope scope ? scope :
            new InputScope(collections, null, (question) -> null, 0);
    }

    /** True from feature level 7 on: the run has the higher limits, and can ask for facts. */
    boolean isLarge()
    {
        return scope().resultBytesMax > 0;
    }
}
