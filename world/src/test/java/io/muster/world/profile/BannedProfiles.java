package io.muster.world.profile;

import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Profiles for tests: each id is an account without a name, and some accounts are banned. */
public record BannedProfiles(Set<Long> banned) implements Profiles
{
    @Override
    public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
    {
        return CompletableFuture.completedFuture(accountIds.stream().distinct()
            .collect(Collectors.toMap((id) -> id, (id) -> new Profile(id, "", 0, banned.contains(id)))));
    }

    @Override
    public CompletableFuture<Optional<Profile>> byName(final String name)
    {
        return NONE.byName(name);
    }
}
