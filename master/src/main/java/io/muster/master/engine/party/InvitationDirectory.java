package io.muster.master.engine.party;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.PartyInvitationRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

/** The open invitations to parties, found by party, by the user who sees them, and by age. */
final class InvitationDirectory
{
    private static final int RECORDS_MIN = 256;
    private static final TableDefinition INVITATIONS = new TableDefinition(
        "party-offers", PartyInvitationRecordDecoder.TEMPLATE_ID, PartyInvitationRecordDecoder.BLOCK_LENGTH)
        .limit(ClusterSetting.PARTIES_MAX, RECORDS_MIN)
        .recordBytes(152)
        .firstLevel(FeatureLevel.ROOMS);
    private static final Field ID =
        INVITATIONS.id("id", PartyInvitationRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field PARTY = INVITATIONS.number(
        "party", PartyInvitationRecordDecoder.partyIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field USER =
        INVITATIONS.number("user", PartyInvitationRecordDecoder.userIdEncodingOffset(), Long.BYTES);
    private static final Field SHOWN_TO = INVITATIONS.internal(
        "shown-to", PartyInvitationRecordDecoder.shownToEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field UNTIL_MS = INVITATIONS.number(
        "until-ms", PartyInvitationRecordDecoder.untilMsEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED);

    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final GroupIndex byParty;
    private final GroupIndex byViewer;
    private final SortedIndex byExpiry;

    InvitationDirectory(final Tables tables)
    {
        table = tables.add(INVITATIONS);
        slab = table.slab();
        byParty = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, PARTY);
        byViewer = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, SHOWN_TO);
        byExpiry = (SortedIndex)table.index(IndexDefinition.Kind.SORTED, UNTIL_MS);
    }

    void add(final long partyId, final long userId, final boolean isShown, final long untilMs)
    {
        final int invitation = table.allocate();
        slab.put(invitation, ID, table.takeId());
        slab.put(invitation, PARTY, partyId);
        slab.put(invitation, USER, userId);
        slab.put(invitation, SHOWN_TO, isShown ? userId : 0);
        slab.put(invitation, UNTIL_MS, untilMs);
        table.link(invitation);
    }

    void remove(final int invitation)
    {
        table.remove(invitation);
    }

    /** Hides an invitation from the invited user. The party still sees it. */
    void hide(final int invitation)
    {
        table.put(invitation, SHOWN_TO, 0);
    }

    boolean isEmpty()
    {
        return slab.count() == 0;
    }

    boolean isFull()
    {
        return slab.isFull();
    }

    /** Returns the invitation of a user to a party, shown or hidden, or {@link Slab#NONE}. */
    int find(final long partyId, final long userId)
    {
        int invitation = firstOf(partyId);
        while (invitation != Slab.NONE && userId(invitation) != userId)
        {
            invitation = nextOfParty(invitation);
        }
        return invitation;
    }

    /** Returns the oldest invitation if it has expired, or {@link Slab#NONE}. */
    int firstExpired(final long nowMs)
    {
        if (isEmpty())
        {
            return Slab.NONE;
        }
        cursor.seek(byExpiry.tree(), 0, 0);
        return cursor.value() <= nowMs ? cursor.slot() : Slab.NONE;
    }

    int firstOf(final long partyId)
    {
        return byParty.first(partyId);
    }

    int nextOfParty(final int invitation)
    {
        return byParty.next(invitation);
    }

    int countOf(final long partyId)
    {
        return byParty.count(partyId);
    }

    int firstShownTo(final long userId)
    {
        return isEmpty() ? Slab.NONE : byViewer.first(userId);
    }

    int nextShown(final int invitation)
    {
        return byViewer.next(invitation);
    }

    int countShownTo(final long userId)
    {
        return isEmpty() ? 0 : byViewer.count(userId);
    }

    boolean isShown(final int invitation)
    {
        return slab.get(invitation, SHOWN_TO) != 0;
    }

    long partyId(final int invitation)
    {
        return slab.get(invitation, PARTY);
    }

    long userId(final int invitation)
    {
        return slab.get(invitation, USER);
    }

    long untilMs(final int invitation)
    {
        return slab.get(invitation, UNTIL_MS);
    }
}
