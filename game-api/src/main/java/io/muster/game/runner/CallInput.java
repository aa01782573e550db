package io.muster.game.runner;

import io.muster.game.Account;
import org.agrona.DirectBuffer;

import java.util.Set;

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
}
