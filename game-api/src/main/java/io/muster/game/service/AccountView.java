package io.muster.game.service;

import io.muster.game.Guild;
import io.muster.game.Saved;

import java.util.List;
import java.util.Optional;

/**
 * Reads an account, which may be the call's own. The account may change before the call is applied. An account that
 * does not exist has nothing.
 */
public interface AccountView
{
    /** Returns the name, or an empty text. */
    String name();

    /** Returns the accounts of the friends, in ascending order. */
    List<Long> friends();

    /** Returns the accounts that this account has blocked, in ascending order. Do not show them to other players. */
    List<Long> blocked();

    /** Returns the guild with the account's rank, or {@link Guild#NONE}. */
    Guild guild();

    /** Returns the accounts of the party, its leader first and without visitors; nothing without a party. */
    List<Long> party();

    /** Returns the entry in the running season of a leaderboard. */
    Optional<SeasonRank> rank(String board);

    /** Returns the document {@link Saved#MAIN} of a record with {@link Saved#isPublic}. */
    default <T extends Record> Optional<T> load(final Class<T> record)
    {
        return load(record, Saved.MAIN);
    }

    /** Returns a document of a record with {@link Saved#isPublic}. A ban hides the documents of an account. */
    <T extends Record> Optional<T> load(Class<T> record, String name);
}
