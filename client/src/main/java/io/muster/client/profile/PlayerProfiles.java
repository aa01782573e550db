package io.muster.client.profile;

import io.muster.client.call.CallRefusedException;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reads the public profiles of accounts, for example to show the names of a guild or a leaderboard. A visitor may read
 * them too.
 * <p>
 * A future completes in {@code Client.poll}, so the polling thread must never wait for it. It fails with a {@link
 * CallRefusedException}.
 */
public interface PlayerProfiles
{
    /** Reads profiles by their ids, with one call for each 200. Unknown and deleted accounts are left out. */
    CompletableFuture<Map<Long, PublicProfile>> byIds(Collection<Long> accountIds);

    /** Reads the profile of the account with a name, in any case. The result is empty if there is none. */
    CompletableFuture<Optional<PublicProfile>> byName(String name);
}
