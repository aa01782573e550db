package io.muster.master.engine.guild;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.GuildRecordDecoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.UniqueTextIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.ByteOrder;
import java.util.List;
import java.util.stream.IntStream;

/** The guilds with their ranks, by id and by name. A guild is identified by its slot while its record exists. */
final class GuildDirectory
{
    static final int NONE = Slab.NONE;
    static final int RANKS_MIN = 2;
    static final int RANKS_MAX = 8;
    static final int RANK_NAME_BYTES_MAX = 16;
    static final int LEADER_RANK = 0;

    private static final TableDefinition GUILDS =
        new TableDefinition("guilds", GuildRecordDecoder.TEMPLATE_ID, GuildRecordDecoder.BLOCK_LENGTH)
        .limit(ClusterSetting.GUILDS_MAX)
        .recordBytes(512)
        .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = GUILDS.id("id", GuildRecordDecoder.guildIdEncodingOffset(), Long.BYTES);
    static final Field NAME =
        GUILDS.text("name", GuildRecordDecoder.nameEncodingOffset(), GuildRecordDecoder.nameEncodingLength());
    private static final Field LEADER =
        GUILDS.number("leader", GuildRecordDecoder.leaderIdEncodingOffset(), Long.BYTES);
    private static final Field ADMISSION = GUILDS.words(
        "admission", GuildRecordDecoder.admissionEncodingOffset(), List.of("application", "open", "invitation"));
    private static final Field RANK_COUNT =
        GUILDS.number("ranks", GuildRecordDecoder.rankCountEncodingOffset(), Byte.BYTES);
    private static final Field REVISION =
        GUILDS.number("revision", GuildRecordDecoder.revisionEncodingOffset(), Long.BYTES);
    private static final Field CREATED_MS =
        GUILDS.number("created-ms", GuildRecordDecoder.createdMsEncodingOffset(), Long.BYTES);
    static final Field DESCRIPTION = GUILDS.internal(
        "description", GuildRecordDecoder.descriptionEncodingOffset(), GuildRecordDecoder.descriptionEncodingLength());
    private static final Field FOLDED =
        GUILDS.internal("folded", GuildRecordDecoder.foldedEncodingOffset(), GuildRecordDecoder.foldedEncodingLength());
    private static final Field NAME_KEY = GUILDS.internal(
        "name-key", GuildRecordDecoder.nameKeyHighEncodingOffset(), 2 * Long.BYTES, IndexDefinition.Kind.UNIQUE_TEXT);
    private static final Field SORT_KEY = GUILDS.internal(
        "sort-key", GuildRecordDecoder.sortKeyEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED_NONZERO);
    private static final Field ERASE_MS = GUILDS.internal(
        "erase-ms", GuildRecordDecoder.eraseMsEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED_NONZERO);
    private static final Field LEADER_SEEN_MS =
        GUILDS.internal("leader-seen", GuildRecordDecoder.leaderSeenMsEncodingOffset(), Long.BYTES);
    private static final Field JOINS =
        GUILDS.internal("joins", GuildRecordDecoder.joinsEncodingOffset(), Integer.BYTES);
    private static final Field UNANNOUNCED = GUILDS.internal(
        "unannounced", GuildRecordDecoder.isUnannouncedEncodingOffset(), Byte.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field IS_BANK_OPEN =
        GUILDS.internal("bank-open", GuildRecordDecoder.isBankOpenEncodingOffset(), Byte.BYTES);
    private static final Field[] PERMISSIONS =
        fieldsOfRanks("permissions-", GuildRecordDecoder.permissionsEncodingOffset(), Short.BYTES);
    private static final Field[] RANK_NAMES =
        fieldsOfRanks("rank-name-", GuildRecordDecoder.rankNamesEncodingOffset(), RANK_NAME_BYTES_MAX);

    private final UnsafeBuffer key = new UnsafeBuffer(new byte[NAME_KEY.bytes()]);
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final SortedCursor ended = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final UniqueTextIndex byNameKey;
    private final SortedIndex bySortKey;
    private final SortedIndex byEraseTime;
    private final GroupIndex unannounced;

    GuildDirectory(final Tables tables)
    {
        table = tables.add(GUILDS);
        slab = table.slab();
        byNameKey = (UniqueTextIndex)table.index(IndexDefinition.Kind.UNIQUE_TEXT, NAME_KEY);
        bySortKey = (SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, SORT_KEY);
        byEraseTime = (SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, ERASE_MS);
        unannounced = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, UNANNOUNCED);
    }

    private static Field[] fieldsOfRanks(final String name, final int offset, final int bytes)
    {
        return IntStream.range(0, RANKS_MAX)
            .mapToObj((rank) -> GUILDS.internal(name + rank, offset + rank * bytes, bytes)).toArray(Field[]::new);
    }

    /**
     * Adds a guild without name, ranks and members. The id names an owner in the store, which outlasts a restore of
     * the masters from an older backup. So ids follow the wall clock, and a restored cluster uses none twice.
     */
    int add(final long timestampMs, final GuildAdmission admission)
    {
        table.restoreNextId(Math.max(table.nextId(), timestampMs));
        final int guild = table.allocate();
        slab.put(guild, ID, table.takeId());
        slab.put(guild, CREATED_MS, timestampMs);
        slab.put(guild, ADMISSION, admission.value());
        table.link(guild);
        return guild;
    }

    /** Lets the members of all present guilds withdraw any asset from now on. */
    void openBanks()
    {
        for (int guild = slab.next(0); guild != NONE; guild = slab.next(guild + 1))
        {
            slab.put(guild, IS_BANK_OPEN, 1);
        }
    }

    boolean isBankOpen(final int guild)
    {
        return slab.get(guild, IS_BANK_OPEN) == 1;
    }

    /** Ends a guild without members. Its record keeps the name taken. */
    void end(final int guild, final long eraseMs)
    {
        slab.put(guild, LEADER, 0);
        table.put(guild, SORT_KEY, 0);
        table.put(guild, UNANNOUNCED, 0);
        table.put(guild, ERASE_MS, eraseMs);
    }

    /** Moves the name of a guild to a record that counts as ended. The caller then gives the guild another name. */
    void holdName(final int guild, final long timestampMs, final long eraseMs)
    {
        final int holder = add(timestampMs, GuildAdmission.BY_INVITATION);
        byNameKey.unlink(holder);
        byNameKey.unlink(guild);
        slab.putText(holder, NAME_KEY, slab.buffer(guild), slab.offset(guild) + NAME_KEY.offset(), NAME_KEY.bytes());
        putText(guild, NAME_KEY, keyOf(0, 0));
        byNameKey.link(holder);
        byNameKey.link(guild);
        putText(holder, NAME, text(guild, NAME));
        end(holder, eraseMs);
    }

    /** True for a record of {@link #holdName}, of which the store has nothing. */
    boolean isHeldName(final int guild)
    {
        return guild != NONE && rankCount(guild) == 0;
    }

    /** Returns the guild that has ended first, if its record is due at a time; otherwise {@link #NONE}. */
    int firstEnded(final long nowMs)
    {
        ended.seek(byEraseTime.tree(), Long.MIN_VALUE, 0);
        return ended.slot() != NONE && ended.value() <= nowMs ? ended.slot() : NONE;
    }

    /** Returns the guild with an id, or {@link #NONE} if there is none or the guild has ended. */
    int byId(final long guildId)
    {
        final int guild = table.find(guildId);
        return guild == NONE || slab.get(guild, ERASE_MS) != 0 ? NONE : guild;
    }

    /** Returns the guild that has or had a name, or {@link #NONE}. */
    int byNameKey(final long keyHigh, final long keyLow)
    {
        return byNameKey.find(keyOf(keyHigh, keyLow), 0, key.capacity());
    }

    private DirectBuffer keyOf(final long keyHigh, final long keyLow)
    {
        key.putLong(0, keyHigh, ByteOrder.LITTLE_ENDIAN);
        key.putLong(Long.BYTES, keyLow, ByteOrder.LITTLE_ENDIAN);
        return key;
    }

    void setName(
        final int guild, final long keyHigh, final long keyLow, final DirectBuffer name, final DirectBuffer folded)
    {
        byNameKey.unlink(guild);
        putText(guild, NAME_KEY, keyOf(keyHigh, keyLow));
        byNameKey.link(guild);
        putText(guild, NAME, name);
        putText(guild, FOLDED, folded);
        table.put(guild, SORT_KEY, sortKeyOf(folded, 0));
    }

    /** Returns the first seven bytes of a folded name as a number, with a filler in place of missing bytes. */
    static long sortKeyOf(final DirectBuffer folded, final int filler)
    {
        long sortKey = 0;
        for (int i = 0; i < Long.BYTES - 1; i++)
        {
            sortKey = sortKey << Byte.SIZE | (i < folded.capacity() ? folded.getByte(i) & 0xFF : filler);
        }
        return sortKey;
    }

    /** Moves a cursor to the first guild whose sort key and id are not below the given ones. */
    void seek(final SortedCursor cursor, final long sortKey, final long guildId)
    {
        cursor.seek(bySortKey.tree(), sortKey, guildId);
    }

    boolean hasPrefix(final int guild, final DirectBuffer prefix)
    {
        final DirectBuffer folded = text(guild, FOLDED);
        int length = 0;
        while (length < Math.min(prefix.capacity(), folded.capacity()) &&
            folded.getByte(length) == prefix.getByte(length))
        {
            length++;
        }
        return length == prefix.capacity();
    }

    void describe(final int guild, final GuildAdmission admission, final DirectBuffer description)
    {
        slab.put(guild, ADMISSION, admission.value());
        putText(guild, DESCRIPTION, description);
    }

    /** Changes a rank, or adds the next one. */
    void defineRank(final int guild, final int rank, final int permissions, final DirectBuffer name)
    {
        slab.put(guild, RANK_COUNT, Math.max(rankCount(guild), rank + 1));
        slab.put(guild, PERMISSIONS[rank], rank == LEADER_RANK ? GuildPermissions.ALL : permissions);
        putText(guild, RANK_NAMES[rank], name);
    }

    void removeLowestRank(final int guild)
    {
        slab.put(guild, RANK_COUNT, rankCount(guild) - 1);
    }

    private void putText(final int guild, final Field field, final DirectBuffer value)
    {
        slab.putText(guild, field, value, 0, value.capacity());
    }

    /** Returns a view of a text without its padding, which is valid until the next call. */
    DirectBuffer text(final int guild, final Field field)
    {
        final int offset = slab.offset(guild) + field.offset();
        int length = 0;
        while (length < field.bytes() && slab.buffer(guild).getByte(offset + length) != 0)
        {
            length++;
        }
        text.wrap(slab.buffer(guild), offset, length);
        return text;
    }

    DirectBuffer rankName(final int guild, final int rank)
    {
        return text(guild, RANK_NAMES[rank]);
    }

    void setLeader(final int guild, final long accountId, final long seenMs)
    {
        slab.put(guild, LEADER, accountId);
        slab.put(guild, LEADER_SEEN_MS, seenMs);
    }

    /** Returns the number of the next member. */
    int nextJoin(final int guild)
    {
        slab.put(guild, JOINS, slab.get(guild, JOINS) + 1);
        return (int)slab.get(guild, JOINS);
    }

    long nextRevision(final int guild)
    {
        slab.put(guild, REVISION, revision(guild) + 1);
        return revision(guild);
    }

    void setUnannounced(final int guild, final boolean isUnannounced)
    {
        table.put(guild, UNANNOUNCED, isUnannounced ? 1 : 0);
    }

    /** Returns the guild that has waited longest for the states of its members to be sent, or {@link #NONE}. */
    int firstUnannounced()
    {
        return unannounced.first(1);
    }

    long id(final int guild)
    {
        return slab.get(guild, ID);
    }

    long leaderId(final int guild)
    {
        return slab.get(guild, LEADER);
    }

    long leaderSeenMs(final int guild)
    {
        return slab.get(guild, LEADER_SEEN_MS);
    }

    long createdMs(final int guild)
    {
        return slab.get(guild, CREATED_MS);
    }

    long revision(final int guild)
    {
        return slab.get(guild, REVISION);
    }

    GuildAdmission admission(final int guild)
    {
        return GuildAdmission.get((short)slab.get(guild, ADMISSION));
    }

    int rankCount(final int guild)
    {
        return (int)slab.get(guild, RANK_COUNT);
    }

    int permissions(final int guild, final int rank)
    {
        return (int)slab.get(guild, PERMISSIONS[rank]);
    }

    /** True until the first guild of the cluster is founded. */
    boolean isUnused()
    {
        return table.nextId() == 1;
    }

    Table table()
    {
        return table;
    }
}
