package io.muster.master.engine.party;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.PartyGroupEncoder;
import io.muster.codecs.PartyMemberRecordDecoder;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/** The members of all parties, found by user, and by party in the order in which they joined. */
final class MemberDirectory
{
    /** The limit of the cluster is so many members for each party that it may have. */
    static final int MEAN_SIZE_MAX = 4;
    private static final TableDefinition MEMBERS =
        new TableDefinition("party-users", PartyMemberRecordDecoder.TEMPLATE_ID, PartyMemberRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.PARTIES_MAX, PartyGroupEncoder.numInGroupMaxValue())
            .times(MEAN_SIZE_MAX)
            .recordBytes(88)
            .firstLevel(FeatureLevel.ROOMS);
    private static final Field USER = MEMBERS.id("id", PartyMemberRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field PARTY = MEMBERS.number(
        "party", PartyMemberRecordDecoder.partyIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field IS_READY = MEMBERS.flag("ready", PartyMemberRecordDecoder.isReadyEncodingOffset());
    private static final Field IS_AWAY = MEMBERS.flag("away", PartyMemberRecordDecoder.isAwayEncodingOffset());
    private static final Field IS_BEHIND = MEMBERS.internal(
        "behind", PartyMemberRecordDecoder.isBehindEncodingOffset(), Byte.BYTES, IndexDefinition.Kind.GROUP);

    private final UserDirectory users;
    private final Table table;
    private final Slab slab;
    private final GroupIndex byParty;
    private final GroupIndex behind;

    MemberDirectory(final Tables tables, final UserDirectory users)
    {
        this.users = users;
        table = tables.add(MEMBERS);
        slab = table.slab();
        byParty = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, PARTY);
        behind = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, IS_BEHIND);
    }

    void add(final int user, final long partyId)
    {
        final int member = table.allocate();
        slab.put(member, USER, users.id(user));
        slab.put(member, PARTY, partyId);
        table.link(member);
    }

    void remove(final int member)
    {
        table.remove(member);
    }

    boolean isFull()
    {
        return slab.isFull();
    }

    /** Returns the member that a user is, or {@link Slab#NONE}. */
    int of(final int user)
    {
        return slab.count() == 0 ? Slab.NONE : table.find(users.id(user));
    }

    int first(final long partyId)
    {
        return byParty.first(partyId);
    }

    /** Returns the next member of the same party, or {@link Slab#NONE}. */
    int next(final int member)
    {
        return byParty.next(member);
    }

    int count(final long partyId)
    {
        return byParty.count(partyId);
    }

    int user(final int member)
    {
        return users.byId(userId(member));
    }

    long userId(final int member)
    {
        return slab.get(member, USER);
    }

    long partyId(final int member)
    {
        return slab.get(member, PARTY);
    }

    boolean isReady(final int member)
    {
        return slab.get(member, IS_READY) != 0;
    }

    void setReady(final int member, final boolean isReady)
    {
        slab.put(member, IS_READY, isReady ? 1 : 0);
    }

    boolean isAway(final int member)
    {
        return slab.get(member, IS_AWAY) != 0;
    }

    void setAway(final int member, final boolean isAway)
    {
        slab.put(member, IS_AWAY, isAway ? 1 : 0);
    }

    /** True if the member has not been sent the latest state of its party, although it is connected. */
    boolean isBehind(final int member)
    {
        return slab.get(member, IS_BEHIND) != 0;
    }

    void setBehind(final int member, final boolean isBehind)
    {
        table.put(member, IS_BEHIND, isBehind ? 1 : 0);
    }

    int countBehind()
    {
        return slab.count() == 0 ? 0 : behind.count(1);
    }

    /** Returns the member that has been behind for longest. */
    int firstBehind()
    {
        return behind.first(1);
    }
}
