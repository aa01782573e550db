package io.muster.master.engine.directory;

import io.muster.codecs.Capability;
import io.muster.codecs.DescribeGameDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.VersionGameRecordDecoder;
import io.muster.codecs.VersionRecordDecoder;
import io.muster.codecs.VersionState;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.List;
import java.util.stream.IntStream;

import static io.muster.master.engine.index.IndexDefinition.Kind.GROUP;
import static io.muster.master.engine.index.IndexDefinition.Kind.UNIQUE;
import static io.muster.master.engine.slab.Slab.NONE;

/** The versions of the games, and the games of each. A version and a game are identified by their slots. */
public final class VersionDirectory
{
    /** A further version is refused with VERSIONS_FULL, until the instances of an old one have ended. */
    public static final int VERSIONS_MAX = 128;

    /** The name of the table. */
    public static final String TABLE = "versions";

    private static final TableDefinition VERSIONS =
        new TableDefinition(TABLE, VersionRecordDecoder.TEMPLATE_ID, VersionRecordDecoder.BLOCK_LENGTH)
        .limit(VERSIONS_MAX)
        .recordBytes(512)
        .firstLevel(Capability.VERSIONS.level());

    private static final Field NUMBER = VERSIONS.id("number", VersionRecordDecoder.numberEncodingOffset(), Long.BYTES);
    public static final Field NAME = VERSIONS.keyword("version", VersionRecordDecoder.versionEncodingOffset(), UNIQUE);
    private static final Field STATE = VERSIONS.words("state", VersionRecordDecoder.stateEncodingOffset(),
        List.of("jar", "staged", "current", "trial", "former", "withdrawn", "retired"), GROUP);
    public static final Field SHARE = VERSIONS.number("share", VersionRecordDecoder.shareEncodingOffset(), Byte.BYTES);
    private static final Field TIME_MS =
        VERSIONS.number("time-ms", VersionRecordDecoder.timestampMsEncodingOffset(), Long.BYTES);
    public static final Field CRASHES =
        VERSIONS.number("crashes", VersionRecordDecoder.crashesEncodingOffset(), Integer.BYTES);
    public static final Field RANK = VERSIONS.number("rank", VersionRecordDecoder.rankEncodingOffset(), Long.BYTES);
    public static final Field FAILED_NODE =
        VERSIONS.number("failed-node", VersionRecordDecoder.failedNodeIdEncodingOffset(), Integer.BYTES);
    public static final Field FAILURE =
        VERSIONS.text("failure", VersionRecordDecoder.failureEncodingOffset(), VersionRecordDecoder.failureLength());
    public static final Field CHANGED_MS =
        VERSIONS.internal("changed-ms", VersionRecordDecoder.changedMsEncodingOffset(), Long.BYTES);
    public static final Field CHANCES =
        VERSIONS.internal("chances", VersionRecordDecoder.chancesEncodingOffset(), Long.BYTES);
    public static final Field CRASHES_MAX =
        VERSIONS.internal("crashes-max", VersionRecordDecoder.crashesMaxEncodingOffset(), Integer.BYTES);

    private static final TableDefinition GAMES =
        new TableDefinition("games", VersionGameRecordDecoder.TEMPLATE_ID, VersionGameRecordDecoder.BLOCK_LENGTH)
        .limit(VERSIONS_MAX * Registration.GAMES_MAX)
        .recordBytes(128)
        .firstLevel(Capability.VERSIONS.level());

    private static final Field ID = GAMES.id("id", VersionGameRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    public static final Field VERSION = GAMES.keyword("version", VersionGameRecordDecoder.versionEncodingOffset());
    private static final Field OWNER =
        GAMES.internal("version-slot", VersionGameRecordDecoder.versionSlotEncodingOffset(), Integer.BYTES, GROUP);
    public static final Field TYPE = GAMES.gameType("game", VersionGameRecordDecoder.gameTypeEncodingOffset(), GROUP);
    public static final Field TYPES = GAMES.number("types", VersionGameRecordDecoder.typesEncodingOffset(), Long.BYTES);
    public static final Field SEATS_MIN =
        GAMES.number("seats-min", VersionGameRecordDecoder.seatsMinEncodingOffset(), Byte.BYTES);
    public static final Field SEATS_MAX =
        GAMES.number("seats-max", VersionGameRecordDecoder.seatsMaxEncodingOffset(), Byte.BYTES);
    public static final Field IS_LIVE = GAMES.flag("live", VersionGameRecordDecoder.isLiveEncodingOffset());
    public static final Field START_TIMEOUT_MS =
        GAMES.internal("start-timeout", VersionGameRecordDecoder.startTimeoutMsEncodingOffset(), Integer.BYTES);
    public static final Field EDITION =
        GAMES.internal("edition", VersionGameRecordDecoder.reservedEncodingOffset(), Byte.BYTES);

    public final Table table;
    public final Table games;

    private final UniqueIndex byName;
    private final GroupIndex byState;
    private final GroupIndex gamesByVersion;
    private final GroupIndex gamesByType;

    VersionDirectory(final Tables tables)
    {
        table = tables.add(VERSIONS);
        games = tables.add(GAMES);
        byName = (UniqueIndex)table.index(UNIQUE, NAME);
        byState = (GroupIndex)table.index(GROUP, STATE);
        gamesByVersion = (GroupIndex)games.index(GROUP, OWNER);
        gamesByType = (GroupIndex)games.index(GROUP, TYPE);
    }

    /** Adds a version without games, whose state the caller sets. The table must have room. */
    public int add(final long name)
    {
        final int version = table.allocate();
        table.slab().put(version, NUMBER, table.takeId());
        table.slab().put(version, NAME, name);
        table.link(version);
        return version;
    }

    public void addGame(final int version, final int type, final DescribeGameDecoder description, final int edition)
    {
        final Slab slab = games.slab();
        final int game = games.allocate();
        slab.put(game, ID, games.takeId());
        slab.put(game, VERSION, get(version, NAME));
        slab.put(game, OWNER, version + 1);
        slab.put(game, TYPE, type);
        slab.put(game, TYPES, description.types());
        slab.put(game, SEATS_MIN, description.seatsMin());
        slab.put(game, SEATS_MAX, description.seatsMax());
        slab.put(game, START_TIMEOUT_MS, description.startTimeoutMs());
        slab.put(game, EDITION, edition);
        games.link(game);
    }

    /** Removes a version that no instance has. */
    public void remove(final int version)
    {
        while (isDescribed(version))
        {
            games.remove(firstGame(version));
        }
        table.remove(version);
    }

    public int byName(final long name)
    {
        return name == Keyword.NONE ? NONE : byName.find(name);
    }

    /** Returns the first version from a slot on, or {@link Slab#NONE}. */
    public int next(final int fromSlot)
    {
        return table.slab().next(fromSlot);
    }

    /** Returns a new array with the names of all versions. */
    public long[] names()
    {
        return IntStream.iterate(next(0), (version) -> version != NONE, (version) -> next(version + 1))
            .mapToLong((version) -> get(version, NAME)).toArray();
    }

    /** Returns any version in a state, or {@link Slab#NONE}. */
    public int in(final VersionState state)
    {
        return byState.first(state.value());
    }

    public int countIn(final VersionState state)
    {
        return byState.count(state.value());
    }

    public VersionState state(final int version)
    {
        return VersionState.get((short)get(version, STATE));
    }

    public void setState(final int version, final VersionState state, final LogClock clock)
    {
        table.put(version, STATE, state.value());
        table.put(version, TIME_MS, clock.timestampMs());
        table.put(version, CHANGED_MS, clock.nowMs());
    }

    public long get(final int version, final Field field)
    {
        return table.slab().get(version, field);
    }

    /** True once a game node has reported the games of a version. */
    public boolean isDescribed(final int version)
    {
        return firstGame(version) != NONE;
    }

    /** Returns the first game of a version, which may be {@link Slab#NONE} too. */
    public int firstGame(final int version)
    {
        return version == NONE ? NONE : gamesByVersion.first(version + 1);
    }

    public int nextGame(final int game)
    {
        return gamesByVersion.next(game);
    }

    /** Returns the game of a type in the version with a state, or {@link Slab#NONE}. */
    public int gameIn(final VersionState state, final int type)
    {
        int game = firstGame(in(state));
        while (game != NONE && ofGame(game, TYPE) != type)
        {
            game = nextGame(game);
        }
        return game;
    }

    /** Returns the game of a type in the oldest version that has one, or {@link Slab#NONE}. */
    public int firstOfType(final int type)
    {
        return gamesByType.first(type);
    }

    public int nextOfType(final int game)
    {
        return gamesByType.next(game);
    }

    /** Returns the game of a type that new instances get outside a trial, or {@link Slab#NONE}. */
    public int mainGameOf(final int type)
    {
        int main = NONE;
        for (int game = firstOfType(type); game != NONE; game = nextOfType(game))
        {
            main = ofGame(game, IS_LIVE) != 0 && !isOfTrial(game) ? game : main;
        }
        return main;
    }

    public boolean isOfTrial(final int game)
    {
        return state(versionOf(game)) == VersionState.TRIAL;
    }

    public int versionOf(final int game)
    {
        return (int)ofGame(game, OWNER) - 1;
    }

    /** Returns the name of the version of a game; 0 for {@link Slab#NONE}. */
    public long nameOf(final int game)
    {
        return game == NONE ? Keyword.NONE : ofGame(game, VERSION);
    }

    public long ofGame(final int game, final Field field)
    {
        return games.slab().get(game, field);
    }

    /** As {@link GameOffer#seatsFor}. */
    public int seatsFor(final int game, final int seatsAsked)
    {
        final int seats = seatsAsked == 0 ? (int)ofGame(game, SEATS_MAX) : seatsAsked;
        return seats >= ofGame(game, SEATS_MIN) && seats <= ofGame(game, SEATS_MAX) ? seats : 0;
    }
}
