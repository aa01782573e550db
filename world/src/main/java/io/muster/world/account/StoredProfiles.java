package io.muster.world.account;

import io.muster.codecs.world.NameKey;
import io.muster.world.link.ReadRefusal;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;
import io.muster.world.sql.SqlDatabase;
import org.agrona.concurrent.EpochClock;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads public profiles from the database of accounts. */
record StoredProfiles(AccountDatabase database, EpochClock clock) implements Profiles
{
    private static final String SELECT =
        "SELECT id, name, created_ms, ban_until_ms FROM accounts WHERE deleted_ms = 0 AND ";

    @Override
    public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
    {
        final List<Object[]> keys = accountIds.stream().distinct().map((id) -> new Object[]{ id }).toList();
        return keys.isEmpty() ? CompletableFuture.completedFuture(Map.of()) : read((sql) ->
        {
            final Map<Long, Profile> found = new LinkedHashMap<>();
            sql.forEachKey(SELECT + "id = ?", keys, (row) -> found.put(row.getLong(1), profileOf(row)));
            return found;
        });
    }

    @Override
    public CompletableFuture<Optional<Profile>> byName(final String name)
    {
        final NameKey key = NameKey.ofFolded(NameKey.fold(Normalizer.normalize(name.strip(), Normalizer.Form.NFKC)));
        return read((sql) -> Optional.ofNullable(
            sql.first(SELECT + "name_high = ? AND name_low = ?", this::profileOf, key.high(), key.low())));
    }

    private <T> CompletableFuture<T> read(final SqlDatabase.Work<T> work)
    {
        return database.read(work).exceptionallyCompose((error) ->
        {
            final AccountRefusal refusal = AccountRefusal.of(error);
            return CompletableFuture.failedFuture(refusal == null ? error : new ReadRefusal(refusal.code()));
        });
    }

    private Profile profileOf(final ResultSet row) throws SQLException
    {
        return new Profile(row.getLong(1), row.getString(2), row.getLong(3), row.getLong(4) > clock.time());
    }
}
