package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.FitRecordDecoder;
import io.muster.codecs.UserTypesRecordDecoder;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;
import java.util.stream.IntStream;

import static io.muster.master.engine.slab.Slab.NONE;

/**
 * The types that users have announced, and the pairs of types that are known to fit. Types are hashes here. So the
 * master can only err by refusing a client that would fit, and that client then compares the types itself.
 */
public final class ClientTypes
{
    /** The types of a client that has announced none. */
    public static final long UNKNOWN = 0;

    /** A further pair replaces the oldest one. */
    private static final int FITS_MAX = 4_096;
    private static final long TYPES_MASK = (1L << 40) - 1;

    private static final TableDefinition USERS =
        new TableDefinition("user-types", UserTypesRecordDecoder.TEMPLATE_ID, UserTypesRecordDecoder.BLOCK_LENGTH)
        .limit(ClusterSetting.USERS_MAX)
        .recordBytes(64)
        .firstLevel(Capability.VERSIONS.level());

    private static final Field USER = USERS.id("id", UserTypesRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final List<Field> ANNOUNCED = IntStream.range(0, 4).mapToObj((i) ->
        USERS.internal("types" + i, UserTypesRecordDecoder.types0EncodingOffset() + i * Long.BYTES, Long.BYTES))
        .toList();

    private static final TableDefinition FITS =
        new TableDefinition("fits", FitRecordDecoder.TEMPLATE_ID, FitRecordDecoder.BLOCK_LENGTH)
        .limit(FITS_MAX)
        .neverWarns()
        .recordBytes(32)
        .firstLevel(Capability.VERSIONS.level());

    private static final Field PAIR = FITS.id("id", FitRecordDecoder.pairEncodingOffset(), Long.BYTES);

    private final Table users;
    private final Slab slab;
    private final Table fits;
    private final VersionDirectory versions;
    private final GameTypeDirectory gameTypes;

    ClientTypes(final Tables tables, final VersionDirectory versions, final GameTypeDirectory gameTypes)
    {
        users = tables.add(USERS);
        slab = users.slab();
        fits = tables.add(FITS);
        this.versions = versions;
        this.gameTypes = gameTypes;
    }

    /** Replaces the types of a game, or else those of the game that the user has announced first. */
    public void announce(final int user, final long userId, final long typeHead, final long typeTail, final long types)
    {
        if (!slab.isLive(user))
        {
            slab.allocateAt(user);
            slab.put(user, USER, userId);
            users.link(user);
        }
        final long key = keyOf(typeHead, typeTail);
        long entry = key | types & TYPES_MASK;
        for (int i = 0; i < ANNOUNCED.size() && (i == 0 || (entry & ~TYPES_MASK) != key); i++)
        {
            final long replaced = slab.get(user, ANNOUNCED.get(i));
            slab.put(user, ANNOUNCED.get(i), entry);
            entry = replaced;
        }
    }

    private static long keyOf(final long typeHead, final long typeTail)
    {
        return Hash64.of(typeHead, typeTail) & ~TYPES_MASK;
    }

    public void forget(final int user)
    {
        if (slab.isLive(user))
        {
            users.remove(user);
        }
    }

    /** Returns the types that a user has announced for a game type, or {@link #UNKNOWN}. */
    public long of(final int user, final int type)
    {
        for (int i = 0; i < ANNOUNCED.size() && slab.isLive(user); i++)
        {
            final long entry = slab.get(user, ANNOUNCED.get(i));
            if ((entry & ~TYPES_MASK) == keyOf(gameTypes.head(type), gameTypes.tail(type)))
            {
                return entry & TYPES_MASK;
            }
        }
        return UNKNOWN;
    }

    public void addFit(final long clientTypes, final long types)
    {
        if (fits.find(pairOf(clientTypes, types)) == NONE)
        {
            final int slot = (int)((fits.takeId() - 1) % FITS_MAX);
            if (fits.slab().isLive(slot))
            {
                fits.remove(slot);
            }
            fits.slab().allocateAt(slot);
            fits.slab().put(slot, PAIR, pairOf(clientTypes, types));
            fits.link(slot);
        }
    }

    private static long pairOf(final long clientTypes, final long types)
    {
        return Hash64.of(Hash64.of(clientTypes), types) >>> 1 | 1;
    }

    /** True if a user may enter a game that it has named itself. @param game may be {@link Slab#NONE}. */
    public boolean mayJoin(final int user, final int game)
    {
        return game == NONE || isChoice(user, game) ||
            typesFor(user, game) == UNKNOWN && !versions.isOfTrial(game);
    }

    /** True if the master may choose a game for a user. @param game may be {@link Slab#NONE}. */
    public boolean isChoice(final int user, final int game)
    {
        return game == NONE || fit(typesFor(user, game), game);
    }

    private long typesFor(final int user, final int game)
    {
        return of(user, (int)versions.ofGame(game, VersionDirectory.TYPE));
    }

    /** True if types fit a game. A client without types is taken for one of the game's main version. */
    public boolean fit(final long clientTypes, final int game)
    {
        if (game == NONE || clientTypes == UNKNOWN && versions.ofGame(game, VersionDirectory.IS_LIVE) != 0 &&
            !versions.isOfTrial(game))
        {
            return true;
        }
        final int main = clientTypes == UNKNOWN ?
            versions.mainGameOf((int)versions.ofGame(game, VersionDirectory.TYPE)) : NONE;
        final long assumed = main == NONE ? clientTypes : versions.ofGame(main, VersionDirectory.TYPES);
        final long types = versions.ofGame(game, VersionDirectory.TYPES);
        return assumed == UNKNOWN || assumed == types || fits.find(pairOf(assumed, types)) != NONE;
    }

    /**
     * Returns a game of a type that new instances get and that some types fit, or else any that new instances get;
     * {@link Slab#NONE} if the type has no version.
     */
    public int liveGameFor(final long clientTypes, final int type)
    {
        int best = versions.mainGameOf(type);
        for (int game = versions.firstOfType(type); game != NONE; game = versions.nextOfType(game))
        {
            final boolean isBetter = best == NONE || !fit(clientTypes, best) && fit(clientTypes, game);
            best = isBetter && versions.ofGame(game, VersionDirectory.IS_LIVE) != 0 ? game : best;
        }
        return best;
    }

    /** True if some types fit no new instance of a game type. */
    public boolean areOutdated(final long clientTypes, final int type)
    {
        return !fit(clientTypes, liveGameFor(clientTypes, type));
    }
}
