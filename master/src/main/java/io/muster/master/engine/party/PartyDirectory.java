package io.muster.master.engine.party;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.Keyword;
import io.muster.codecs.PartyChangedEncoder;
import io.muster.codecs.PartyRecordDecoder;
import io.muster.codecs.QueueGroupEncoder;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.UniqueIndex;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import org.agrona.DirectBuffer;

/** All parties, found by id and by code. A party is identified by its slot while it exists. */
final class PartyDirectory
{
    static final int NONE = Slab.NONE;
    static final int QUEUES_MAX = QueueGroupEncoder.numInGroupMaxValue();

    private static final TableDefinition PARTIES =
        new TableDefinition("parties", PartyRecordDecoder.TEMPLATE_ID, PartyRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.PARTIES_MAX)
            .recordBytes(392)
            .firstLevel(FeatureLevel.ROOMS);
    private static final Field ID = PARTIES.id("id", PartyRecordDecoder.partyIdEncodingOffset(), Long.BYTES);
    private static final Field LEADER =
        PARTIES.number("leader", PartyRecordDecoder.leaderIdEncodingOffset(), Long.BYTES);
    private static final Field SIZE_MAX =
        PARTIES.number("size-max", PartyRecordDecoder.sizeMaxEncodingOffset(), Short.BYTES);
    private static final Field NEEDS_READY = PARTIES.flag("needs-ready", PartyRecordDecoder.needsReadyEncodingOffset());
    private static final Field REVISION =
        PARTIES.number("revision", PartyRecordDecoder.revisionEncodingOffset(), Long.BYTES);
    private static final Field[] QUEUES = {
        PARTIES.keyword("queue", PartyRecordDecoder.firstQueueEncodingOffset()),
        PARTIES.internal("second-queue", PartyRecordDecoder.secondQueueEncodingOffset(), Long.BYTES),
        PARTIES.internal("third-queue", PartyRecordDecoder.thirdQueueEncodingOffset(), Long.BYTES),
        PARTIES.internal("fourth-queue", PartyRecordDecoder.fourthQueueEncodingOffset(), Long.BYTES) };
    private static final Field CODE =
        PARTIES.internal("code", PartyRecordDecoder.codeEncodingOffset(), Long.BYTES, IndexDefinition.Kind.UNIQUE);
    private static final Field TICKET =
        PARTIES.internal("ticket", PartyRecordDecoder.ticketIdEncodingOffset(), Long.BYTES);
    private static final Field SHARED_BYTES =
        PARTIES.internal("shared-bytes", PartyRecordDecoder.sharedBytesEncodingOffset(), Integer.BYTES);
    private static final Field SHARED =
        PARTIES.internal("shared", PartyRecordDecoder.sharedEncodingOffset(), PartyRecordDecoder.sharedLength());

    final MemberDirectory members;
    final InvitationDirectory invitations;
    final JoinDataDirectory joinData;
    private final Table table;
    private final Slab slab;
    private final UniqueIndex byCode;

    /** @param tables receives the tables of parties, members, invitations and join data. */
    PartyDirectory(final Tables tables, final UserDirectory users)
    {
        members = new MemberDirectory(tables, users);
        invitations = new InvitationDirectory(tables);
        joinData = new JoinDataDirectory(tables, users);
        table = tables.add(PARTIES);
        slab = table.slab();
        byCode = (UniqueIndex)table.index(IndexDefinition.Kind.UNIQUE, CODE);
        table.show(ResultColumn.number("members", Integer.BYTES, (party, nowMs) -> members.count(id(party))));
    }

    /** Adds a party. The caller must add the leader as a member at once. */
    int open(final long leaderId, final int sizeMax, final boolean needsReady)
    {
        final int party = table.allocate();
        slab.put(party, ID, table.takeId());
        slab.put(party, LEADER, leaderId);
        slab.put(party, SIZE_MAX, sizeMax);
        slab.put(party, NEEDS_READY, needsReady ? 1 : 0);
        table.link(party);
        return party;
    }

    void close(final int party)
    {
        table.remove(party);
    }

    /** Leaves out some ids, unless the feature level has no parties. */
    void skipIds(final long count)
    {
        if (table.isInLevel())
        {
            table.restoreNextId(table.nextId() + count);
        }
    }

    /** False if no party has ever existed. */
    boolean wasUsed()
    {
        return table.nextId() > 1;
    }

    boolean isFull()
    {
        return slab.isFull();
    }

    /** Returns the party with an id, or {@link #NONE}. */
    int byId(final long partyId)
    {
        return slab.count() == 0 || partyId <= 0 ? NONE : table.find(partyId);
    }

    /** Returns the party with a code, or {@link #NONE}. */
    int byCode(final long code)
    {
        return Keyword.isKeyword(code) ? byCode.find(code) : NONE;
    }

    /** Returns the party of a user, or {@link #NONE}. */
    int of(final int user)
    {
        final int member = members.of(user);
        return member == NONE ? NONE : table.find(members.partyId(member));
    }

    /** Returns the oldest member of a party; {@link MemberDirectory#next} has the others. */
    int firstMember(final int party)
    {
        return members.first(id(party));
    }

    int size(final int party)
    {
        return members.count(id(party));
    }

    long id(final int party)
    {
        return slab.get(party, ID);
    }

    long leaderId(final int party)
    {
        return slab.get(party, LEADER);
    }

    void setLeader(final int party, final long userId)
    {
        slab.put(party, LEADER, userId);
    }

    int sizeMax(final int party)
    {
        return (int)slab.get(party, SIZE_MAX);
    }

    boolean needsReady(final int party)
    {
        return slab.get(party, NEEDS_READY) != 0;
    }

    long revision(final int party)
    {
        return slab.get(party, REVISION);
    }

    void countChange(final int party)
    {
        slab.put(party, REVISION, revision(party) + 1);
    }

    /** Returns the code, or 0 if the party is closed. */
    long code(final int party)
    {
        return slab.get(party, CODE);
    }

    void setCode(final int party, final long code)
    {
        table.put(party, CODE, code);
    }

    /** Returns the id of the ticket, or 0. */
    long ticketId(final int party)
    {
        return slab.get(party, TICKET);
    }

    /** Sets the ticket. @param queues of the length {@link #QUEUES_MAX}, with 0 after the last queue. */
    void setTicket(final int party, final long ticketId, final long[] queues)
    {
        slab.put(party, TICKET, ticketId);
        for (int i = 0; i < QUEUES_MAX; i++)
        {
            slab.put(party, QUEUES[i], queues[i]);
        }
    }

    int queueCount(final int party)
    {
        int count = 0;
        while (count < QUEUES_MAX && queue(party, count) != Keyword.NONE)
        {
            count++;
        }
        return count;
    }

    long queue(final int party, final int index)
    {
        return slab.get(party, QUEUES[index]);
    }

    /** Replaces the data of a party with a whole buffer. */
    void share(final int party, final DirectBuffer bytes)
    {
        slab.put(party, SHARED_BYTES, bytes.capacity());
        slab.putText(party, SHARED, bytes, 0, bytes.capacity());
    }

    void putShared(final int party, final PartyChangedEncoder message)
    {
        message.putShared(slab.buffer(party), slab.offset(party) + SHARED.offset(), (int)slab.get(party, SHARED_BYTES));
    }
}
