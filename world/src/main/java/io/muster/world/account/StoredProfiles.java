package io.muster.world.account;

import io.muster.codecs.world.NameKey;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import org.agrona.concurrent.EpochClock;

import java.text.Normalizer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Reads public profiles from the database of accounts. */
record StoredProfiles(AccountDatabase database, EpochClock clock) implements Profiles
{
    @Override
    public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
    {
        return accountIds.isEmpty() ? CompletableFuture.completedFuture(Map.of()) : read((rows) ->
        {
            final Map<Long, Profile> found = new LinkedHashMap<>();
            rows.findAll(accountIds.stream().distinct().toList()).forEach((row) -> found.put(row.id(), profileOf(row)));
            return found;
        });
    }

    @Override
    public CompletableFuture<Optional<Profile>> byName(final String name)
    {
        final NameKey key = NameKey.ofFolded(NameKey.fold(Normalizer.normalize(name.strip(), Normalizer.Form.NFKC)));
        return read((rows) -> Optional.ofNullable(rows.find(key)).map(this::profileOf));
    }

    @Override
    public CompletableFuture<List<Long>> idsAfter(final long accountId, final int idsMax)
    {
        return read((rows) -> rows.after(accountId, idsMax).stream().map(AccountRow::id).toList());
    }

    private <T> CompletableFuture<T> read(final Function<AccountRows, T> work)
    {
        return database.read(work).exceptionallyCompose((error) ->
        {
            final AccountRefusal refusal = AccountRefusal.of(error);
            return CompletableFuture.failedFuture(refusal == null ? error : new ReadRefusal(refusal.code()));
        });
    }

    private Profile profileOf(final AccountRow row)
    {
        return new Profile(row.id(), row.name(), row.createdMs(), row.isBanned(clock.time()));
    }
}
