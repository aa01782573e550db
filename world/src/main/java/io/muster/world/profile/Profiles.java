package io.muster.world.profile;

import io.muster.world.link.ReadRefusal;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Reads public profiles. Any thread may call the methods, and none blocks. A future fails with a {@link ReadRefusal}:
 * ACCOUNTS_AWAY or AUTH_BUSY. It completes on a thread of the database, so its callbacks must not block.
 */
public interface Profiles
{
    /** Has no accounts. */
    Profiles NONE = new Profiles()
    {
        @Override
        public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
        {
            return CompletableFuture.completedFuture(Map.of());
        }

        @Override
        public CompletableFuture<Optional<Profile>> byName(final String name)
        {
            return CompletableFuture.completedFuture(Optional.empty());
        }
    };

    /** Returns profiles by their ids. Unknown and deleted accounts are left out. */
    CompletableFuture<Map<Long, Profile>> byIds(Collection<Long> accountIds);

    /** Returns the profile of the account with a name, in any case. */
    CompletableFuture<Optional<Profile>> byName(String name);

    /** Returns the ids of the accounts that follow an account, or the first ids for 0. Some may be deleted. */
    default CompletableFuture<List<Long>> idsAfter(final long accountId, final int idsMax)
    {
        return CompletableFuture.completedFuture(List.of());
    }

    /** Returns those of some ids whose accounts are deleted or have never existed. */
    default CompletableFuture<List<Long>> missingAmong(final Collection<Long> accountIds)
    {
        return byIds(accountIds)
            .thenApply((found) -> accountIds.stream().distinct().filter((id) -> !found.containsKey(id)).toList());
    }

    /** Returns those of some accounts that are banned. */
    default CompletableFuture<Set<Long>> bannedAmong(final Collection<Long> accountIds)
    {
        return byIds(accountIds).thenApply((found) ->
            found.values().stream().filter(Profile::isBanned).map(Profile::accountId).collect(Collectors.toSet()));
    }
}
