package io.muster.master.engine.guild;

import io.muster.codecs.ClusterSetting;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildOfferRecordDecoder;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;

import java.util.stream.IntStream;

/**
 * The open offers of membership. The kind of an invitation is INVITE, and that of an application APPLY. A record of the
 * kind KICK is the opposite of an offer: its account was kicked, and may not apply.
 */
final class GuildOffers
{
    static final int NONE = Slab.NONE;
    /** Offers of one kind, for a guild and for an account. A further offer is refused with GUILD_OFFERS_FULL. */
    static final int OFFERS_MAX = 50;
    static final long KEPT_MS = 7 * 24 * 60 * 60_000L;
    static final long KICK_KEPT_MS = 30 * 24 * 60 * 60_000L;

    /** Kicks of a guild, and of an account. A further kick replaces the oldest. */
    static final int KICKS_MAX = 500;

    /** Offers of one kind that a tick removes. Further ones wait for the next tick. */
    private static final int EXPIRED_MAX = 256;
    private static final long MS_PER_S = 1_000;

    private static final TableDefinition OFFERS =
        new TableDefinition("guild-offers", GuildOfferRecordDecoder.TEMPLATE_ID, GuildOfferRecordDecoder.BLOCK_LENGTH)
        .limit(ClusterSetting.GUILD_MEMBERS_MAX)
        .recordBytes(120)
        .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = OFFERS.id("id", GuildOfferRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field GUILD = OFFERS.number(
        "guild", GuildOfferRecordDecoder.guildIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field ACCOUNT = OFFERS.number(
        "account", GuildOfferRecordDecoder.accountIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field SENDER =
        OFFERS.number("sender", GuildOfferRecordDecoder.senderIdEncodingOffset(), Long.BYTES);
    private static final Field KIND = OFFERS.words("kind", GuildOfferRecordDecoder.kindEncodingOffset(),
        IntStream.rangeClosed(0, GuildAction.KICK.value()).mapToObj((it) -> it == GuildAction.KICK.value() ? "kick" :
        it == GuildAction.INVITE.value() ? "invitation" : it == GuildAction.APPLY.value() ? "application" : "")
        .toList(), IndexDefinition.Kind.GROUP);
    private static final Field EXPIRES_S =
        OFFERS.internal("expires-s", GuildOfferRecordDecoder.expiresSEncodingOffset(), Integer.BYTES);

    final GroupIndex byGuild;
    final GroupIndex byAccount;
    private final GroupIndex byKind;
    private final Table table;
    private final Slab slab;

    GuildOffers(final Tables tables)
    {
        table = tables.add(OFFERS);
        slab = table.slab();
        byGuild = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, GUILD);
        byAccount = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, ACCOUNT);
        byKind = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, KIND);
    }

    boolean hasRoom(final GuildAction kind, final long guildId, final long accountId)
    {
        return !slab.isFull() &&
            count(byGuild, guildId, kind) < OFFERS_MAX && count(byAccount, accountId, kind) < OFFERS_MAX;
    }

    /** Returns the number of offers of a kind in {@link #byGuild} or {@link #byAccount}. */
    int count(final GroupIndex index, final long id, final GuildAction kind)
    {
        int count = 0;
        for (int offer = index.first(id); offer != NONE; offer = index.next(offer))
        {
            count += kind(offer) == kind ? 1 : 0;
        }
        return count;
    }

    void add(final GuildAction kind, final long guildId, final long accountId, final long senderId, final long nowMs)
    {
        final int offer = table.allocate();
        slab.put(offer, ID, table.takeId());
        slab.put(offer, KIND, kind.value());
        slab.put(offer, GUILD, guildId);
        slab.put(offer, ACCOUNT, accountId);
        slab.put(offer, SENDER, senderId);
        slab.put(offer, EXPIRES_S, (nowMs + (kind == GuildAction.KICK ? KICK_KEPT_MS : KEPT_MS)) / MS_PER_S);
        table.link(offer);
    }

    /** A kick is never refused, so it may replace an older record. Kicks leave half of the table to offers. */
    void addKick(final long guildId, final long accountId, final long actorId, final long nowMs)
    {
        limitKicks(byGuild, guildId);
        limitKicks(byAccount, accountId);
        if (byKind.count(GuildAction.KICK.value()) > slab.recordsMax() / 2)
        {
            remove(byKind.first(GuildAction.KICK.value()));
        }
        if (slab.isFull())
        {
            final int invitation = byKind.first(GuildAction.INVITE.value());
            final int oldest = invitation != NONE ? invitation : byKind.first(GuildAction.APPLY.value());
            remove(oldest != NONE ? oldest : byKind.first(GuildAction.KICK.value()));
        }
        // The table stays full if its limit was lowered.
        if (!slab.isFull())
        {
            add(GuildAction.KICK, guildId, accountId, actorId, nowMs);
        }
    }

    private void limitKicks(final GroupIndex index, final long id)
    {
        if (count(index, id, GuildAction.KICK) >= KICKS_MAX)
        {
            int oldest = index.first(id);
            while (kind(oldest) != GuildAction.KICK)
            {
                oldest = index.next(oldest);
            }
            remove(oldest);
        }
    }

    /** Removes the invitations and applications that an account has sent, from one group of an index. */
    void removeSent(final GroupIndex index, final long id, final long senderId)
    {
        int offer = index.first(id);
        while (offer != NONE)
        {
            final int next = index.next(offer);
            if (senderId(offer) == senderId && kind(offer) != GuildAction.KICK)
            {
                remove(offer);
            }
            offer = next;
        }
    }

    /** Returns an offer, or {@link #NONE}. */
    int find(final GuildAction kind, final long guildId, final long accountId)
    {
        int offer = byAccount.first(accountId);
        while (offer != NONE && (kind(offer) != kind || guildId(offer) != guildId))
        {
            offer = byAccount.next(offer);
        }
        return offer;
    }

    void remove(final int offer)
    {
        table.remove(offer);
    }

    /** Removes all offers of a guild from {@link #byGuild}, or of an account from {@link #byAccount}. */
    void removeAll(final GroupIndex index, final long id)
    {
        while (index.first(id) != NONE)
        {
            table.remove(index.first(id));
        }
    }

    /** Removes the offers that end when an account joins a guild: those of that guild, and all applications. */
    void removeOnJoin(final long guildId, final long accountId)
    {
        int offer = byAccount.first(accountId);
        while (offer != NONE)
        {
            final int next = byAccount.next(offer);
            if (guildId(offer) == guildId || kind(offer) == GuildAction.APPLY)
            {
                table.remove(offer);
            }
            offer = next;
        }
    }

    /** All offers of a kind are kept equally long, so the first one expires first. */
    void removeExpired(final GuildAction kind, final long nowMs)
    {
        for (int removed = 0; removed < EXPIRED_MAX; removed++)
        {
            final int offer = byKind.first(kind.value());
            if (offer == NONE || expiresMs(offer) > nowMs)
            {
                return;
            }
            table.remove(offer);
        }
    }

    GuildAction kind(final int offer)
    {
        return GuildAction.get((short)slab.get(offer, KIND));
    }

    long guildId(final int offer)
    {
        return slab.get(offer, GUILD);
    }

    long accountId(final int offer)
    {
        return slab.get(offer, ACCOUNT);
    }

    long senderId(final int offer)
    {
        return slab.get(offer, SENDER);
    }

    /** Returns the end of an offer by the log's clock. */
    long expiresMs(final int offer)
    {
        return slab.get(offer, EXPIRES_S) * MS_PER_S;
    }
}
