package io.muster.master.engine.guild;

import io.muster.codecs.BooleanType;
import io.muster.codecs.EndGuildTransferDecoder;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildChangedEncoder;
import io.muster.codecs.GuildOfferChangedEncoder;
import io.muster.codecs.GuildOverruledEncoder;
import io.muster.codecs.GuildRequestAppliedEncoder;
import io.muster.codecs.GuildStringEncoder;
import io.muster.codecs.GuildTransferEndedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserGuildChangedEncoder;
import io.muster.codecs.world.Owners;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GuildMembers;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.mailbox.MailboxMessage;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.BitSet;

/** Sends the changes of guilds to their members and to the feed, and answers players. */
final class GuildEvents
{
    /** The entries that one request adds at most: a succession or an erasure, and the change itself. */
    private static final int CHANGES_MAX = 2;
    private static final int CHANGE_BYTES_MAX = MessageHeaderEncoder.ENCODED_LENGTH +
        GuildChangedEncoder.BLOCK_LENGTH + GuildChangedEncoder.textHeaderLength() + GuildStringEncoder.lengthMaxValue();

    private final UnsafeBuffer change = new UnsafeBuffer(new byte[CHANGE_BYTES_MAX]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final GuildChangedEncoder changed = new GuildChangedEncoder();
    private final UserGuildChangedEncoder userChanged = new UserGuildChangedEncoder();
    private final GuildRequestAppliedEncoder applied = new GuildRequestAppliedEncoder();
    private final GuildOfferChangedEncoder offerChanged = new GuildOfferChangedEncoder();
    private final GuildTransferEndedEncoder transferEnded = new GuildTransferEndedEncoder();
    private final GuildOverruledEncoder overruled = new GuildOverruledEncoder();
    /** The slots of the session nodes with connected members. */
    private final BitSet receivers = new BitSet(EngineSettings.NODES_MAX);
    private final GuildDirectory guilds;
    private final GuildMembers members;
    private final UserDirectory users;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    private final PlayerMessages players;
    private final Feed feed;
    private final FeatureLevel level;
    private final LogClock clock;
    /** The guild of the change in the store. */
    private long owner;

    GuildEvents(
        final GuildDirectory guilds,
        final Directories directories,
        final Events events,
        final Feed feed,
        final LogClock clock)
    {
        this.guilds = guilds;
        members = directories.guildMembers();
        users = directories.users();
        nodes = directories.nodes();
        outboxes = events.outboxes();
        players = events.players();
        this.feed = feed;
        level = directories.settings().level();
        this.clock = clock;
    }

    /** True if the feed takes the audit entries of a request. */
    boolean hasRoom()
    {
        return feed.hasRoom(CHANGES_MAX, CHANGE_BYTES_MAX);
    }

    /** True if the feed takes an entry for each text of a guild. */
    boolean hasRoomForAllTexts()
    {
        return feed.hasRoom(CHANGES_MAX + GuildDirectory.RANKS_MAX, CHANGE_BYTES_MAX);
    }

    /** True if the feed takes the audit entries of a request about a guild. */
    boolean hasRoom(final int guild)
    {
        return hasRoom() && !feed.isBehind(Owners.ofGuild(guilds.id(guild)));
    }

    /** Begins a change with the next revision. Set its other fields, then call {@link #publish} or {@link #store}. */
    GuildChangedEncoder begin(final int guild, final GuildAction action, final long actorId, final long accountId)
    {
        owner = Owners.ofGuild(guilds.id(guild));
        return changed.wrapAndApplyHeader(change, 0, header)
            .guildId(guilds.id(guild))
            .revision(guilds.nextRevision(guild))
            .timeMs(clock.timestampMs())
            .position(outboxes.position())
            .actorId(actorId)
            .accountId(accountId)
            .amount(0)
            .isStrict(BooleanType.FALSE)
            .isSeated(BooleanType.FALSE)
            .permissions(0)
            .action(action)
            .rank((short)0);
    }

    /** Sends the change to the store and to the present members. */
    void publish(final int guild, final DirectBuffer text)
    {
        store(text);
        findReceivers(guild);
        outboxes.scratch().putBytes(0, change, 0, changed.limit());
        sendToReceivers(changed.limit());
    }

    /** Sends the change to the store only. */
    void store(final DirectBuffer text)
    {
        changed.putText(text, 0, text.capacity());
        feed.scratch().putBytes(0, change, 0, changed.limit());
        feed.append(owner, changed.limit());
    }

    /** Selects the session nodes with connected members of a guild for {@link #sendToReceivers}. */
    void findReceivers(final int guild)
    {
        receivers.clear();
        for (int it = members.first(guilds.id(guild)); it != GuildMembers.NONE; it = members.next(it))
        {
            final Node session = sessionOf(users.byAccount(members.accountId(it)));
            if (session != null)
            {
                receivers.set(session.slot());
            }
        }
    }

    /** Sends the event in the scratch buffer of the outboxes. */
    void sendToReceivers(final int length)
    {
        for (int slot = receivers.nextSetBit(0); slot >= 0; slot = receivers.nextSetBit(slot + 1))
        {
            outboxes.send(nodes.at(slot), length);
        }
    }

    /** Sends the guild and the rank of an account to its session node, if the account is connected. */
    void sendMembership(final long accountId)
    {
        final int user = users.byAccount(accountId);
        final Node session = sessionOf(user);
        if (session != null)
        {
            final long guildId = members.guildOf(accountId);
            final int rank = guildId == 0 ? 0 : members.rank(members.byAccount(accountId));
            userChanged.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
                .userId(users.id(user))
                .guildId(guildId)
                .permissions(guildId == 0 ? 0 : guilds.permissions(guilds.byId(guildId), rank))
                .rank((short)rank);
            outboxes.send(session, userChanged.limit());
        }
    }

    private Node sessionOf(final int user)
    {
        return user == UserDirectory.NONE || users.isDetached(user) ? null : nodes.byId(users.nodeId(user));
    }

    /** Notifies an account outside the guild of a change of its offer, if the account is logged in. */
    void notifyOffer(final int guild, final GuildAction action, final long actorId, final long accountId)
    {
        final int user = users.byAccount(accountId);
        if (user != UserDirectory.NONE)
        {
            final DirectBuffer name = guilds.text(guild, GuildDirectory.NAME);
            offerChanged.wrapAndApplyHeader(players.buffer(), 0, players.header())
                .guildId(guilds.id(guild)).actorId(actorId).action(action).putGuildName(name, 0, name.capacity());
            players.notify(user, MailboxMessage.GUILD_OFFER, GuildOfferChangedEncoder.eventSeqEncodingOffset(),
                offerChanged.limit());
        }
    }

    void notifyTransfer(final EndGuildTransferDecoder result)
    {
        final int user = users.byAccount(result.accountId());
        if (user != UserDirectory.NONE)
        {
            transferEnded.wrapAndApplyHeader(players.buffer(), 0, players.header())
                .guildId(result.guildId()).revision(result.revision())
                .code(level.has(result.code()) ? result.code() : RefusalCode.SBE_UNKNOWN);
            players.notify(user, MailboxMessage.ORDERED, GuildTransferEndedEncoder.eventSeqEncodingOffset(),
                transferEnded.limit());
        }
    }

    void answerOperator(final Node world, final long commandId, final RefusalCode code)
    {
        overruled.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).commandId(commandId).code(code);
        outboxes.send(world, overruled.limit());
    }

    /** Replies to a request, or refuses the request if there is a code. */
    void answer(final int user, final int guild, final RefusalCode code)
    {
        if (code != RefusalCode.NONE)
        {
            players.refuse(user, code);
            return;
        }
        applied.wrapAndApplyHeader(players.buffer(), 0, players.header())
            .guildId(guilds.id(guild)).revision(guilds.revision(guild));
        players.reply(user, GuildRequestAppliedEncoder.requestSeqEncodingOffset(),
            GuildRequestAppliedEncoder.eventSeqEncodingOffset(), applied.limit());
    }
}
