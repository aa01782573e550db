package io.muster.master.engine.moderation;

import io.muster.codecs.AccountMuteChangedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.MuteAccountDecoder;
import io.muster.codecs.MuteRecordDecoder;
import io.muster.codecs.MutesAppliedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UnmuteAccountDecoder;
import io.muster.codecs.UserMuteChangedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.OutboxWriter;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feed.Feed;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.index.SortedIndex;
import io.muster.master.engine.index.tree.SortedCursor;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** The accounts that may not write to a channel, or to any. An account has at most one mute for each channel. */
public final class Mutes implements Feature
{
    /** Mutes of one account. A further one is refused with MUTES_TOO_MANY. */
    static final int OF_ACCOUNT_MAX = 16;
    /** Mutes that a tick removes. Session nodes end a mute by their own clocks, so its record may stay longer. */
    private static final int EXPIRED_PER_TICK_MAX = 64;
    private static final long LIFTED = 0;
    private static final int REASON_BYTES = MuteRecordDecoder.reasonLength();
    private static final int FEED_BYTES_MAX = MessageHeaderEncoder.ENCODED_LENGTH +
        AccountMuteChangedEncoder.BLOCK_LENGTH + AccountMuteChangedEncoder.reasonHeaderLength() + REASON_BYTES;

    private static final TableDefinition MUTES =
        new TableDefinition("mutes", MuteRecordDecoder.TEMPLATE_ID, MuteRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.MUTES_MAX)
            .recordBytes(336)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ID = MUTES.id("id", MuteRecordDecoder.recordIdEncodingOffset(), Long.BYTES);
    private static final Field ACCOUNT =
        MUTES.number("account", MuteRecordDecoder.accountIdEncodingOffset(), Long.BYTES, IndexDefinition.Kind.GROUP);
    private static final Field CHANNEL_ID =
        MUTES.internal("channel-id", MuteRecordDecoder.channelIdEncodingOffset(), Long.BYTES);
    private static final Field CHANNEL =
        MUTES.text("channel", MuteRecordDecoder.channelNameEncodingOffset(), MuteRecordDecoder.channelNameLength());
    private static final Field SINCE_MS =
        MUTES.number("since-ms", MuteRecordDecoder.sinceMsEncodingOffset(), Long.BYTES);
    private static final Field UNTIL_MS = MUTES.number(
        "until-ms", MuteRecordDecoder.untilMsEncodingOffset(), Long.BYTES, IndexDefinition.Kind.SORTED_NONZERO);
    private static final Field REASON = MUTES.text("reason", MuteRecordDecoder.reasonEncodingOffset(), REASON_BYTES);

    private final UserMuteChangedEncoder userMuteChanged = new UserMuteChangedEncoder();
    private final AccountMuteChangedEncoder accountMuteChanged = new AccountMuteChangedEncoder();
    private final MutesAppliedEncoder mutesApplied = new MutesAppliedEncoder();
    private final UnsafeBuffer givenReason = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer storedReason = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer channel = new UnsafeBuffer(0, 0);
    private final SortedCursor cursor = new SortedCursor();
    private final Table table;
    private final Slab slab;
    private final GroupIndex byAccount;
    private final SortedIndex byEnd;
    private final FeatureLevel level;
    private final UserDirectory users;
    private final NodeDirectory nodes;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;
    private final Feed feed;
    private final LogClock clock;

    /** @param directories receives the table of mutes. */
    public Mutes(final Directories directories, final Events events, final Feed feed, final LogClock clock)
    {
        table = directories.tables().add(MUTES);
        slab = table.slab();
        byAccount = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, ACCOUNT);
        byEnd = (SortedIndex)table.index(IndexDefinition.Kind.SORTED_NONZERO, UNTIL_MS);
        level = directories.settings().level();
        users = directories.users();
        nodes = directories.nodes();
        outboxes = events.outboxes();
        refusals = events.refusals();
        this.feed = feed;
        this.clock = clock;
    }

    /** True if an account may write no texts for the readers of a channel. Below level 6 a mute holds only in chat. */
    public boolean silences(final long accountId, final long channelId)
    {
        return level.has(Capability.SANCTIONS) &&
            (isInForce(find(accountId, 0)) || isInForce(find(accountId, channelId)));
    }

    private boolean isInForce(final int mute)
    {
        return mute != Slab.NONE && (slab.get(mute, UNTIL_MS) == 0 || slab.get(mute, UNTIL_MS) > clock.timestampMs());
    }

    /** Adds a mute, or replaces the end and the reason of the account's mute in the same channel. */
    public void on(final Node from, final MuteAccountDecoder command)
    {
        command.wrapReason(givenReason);
        final int known = find(command.accountId(), command.channelId());
        final boolean isRepeated = known != Slab.NONE && slab.get(known, UNTIL_MS) == command.untilMs() &&
            reasonOf(known).compareTo(givenReason) == 0;
        final RefusalCode code = isRepeated ? RefusalCode.NONE : refusalOf(command, known);
        final boolean changes = !isRepeated && code == RefusalCode.NONE;
        if (changes)
        {
            if (known != Slab.NONE)
            {
                table.remove(known);
            }
            command.wrapChannelName(channel);
            announce(add(command.accountId(), command.channelId(), clock.timestampMs(), command.untilMs()), true);
        }
        reply(from, command.commandId(), code, changes ? 1 : 0);
    }

    private RefusalCode refusalOf(final MuteAccountDecoder command, final int known)
    {
        if (command.accountId() <= 0)
        {
            return RefusalCode.ACCOUNT_UNKNOWN;
        }
        if (command.untilMs() != 0 && command.untilMs() <= clock.timestampMs())
        {
            return RefusalCode.MUTE_ENDED;
        }
        if (known == Slab.NONE && byAccount.count(command.accountId()) >= OF_ACCOUNT_MAX)
        {
            return RefusalCode.MUTES_TOO_MANY;
        }
        // After the limit was lowered, a record that is removed cannot be allocated again.
        if (slab.count() - (known == Slab.NONE ? 0 : 1) >= slab.recordsMax())
        {
            return RefusalCode.MUTES_FULL;
        }

        return feed.hasRoom(1, FEED_BYTES_MAX) ? RefusalCode.NONE : RefusalCode.FEED_FULL;
    }

    private int add(final long accountId, final long channelId, final long sinceMs, final long untilMs)
    {
        final int mute = table.allocate();
        slab.put(mute, ID, table.takeId());
        slab.put(mute, ACCOUNT, accountId);
        slab.put(mute, CHANNEL_ID, channelId);
        slab.put(mute, SINCE_MS, sinceMs);
        slab.put(mute, UNTIL_MS, untilMs);
        slab.putText(mute, REASON, givenReason, 0, givenReason.capacity());
        slab.putText(mute, CHANNEL, channel, 0, channel.capacity());
        table.link(mute);

        return mute;
    }

    /**
     * Makes a mute again that a backup lacks, before the restored cluster starts. No entry of a log does this. A mute
     * that exists gets the new end, and keeps its reason.
     *
     * @return false if there is no room for the mute.
     */
    public boolean restore(
        final long accountId, final long channelId, final byte[] channelName, final long sinceMs, final long untilMs)
    {
        final int known = find(accountId, channelId);
        if (known != Slab.NONE)
        {
            table.put(known, UNTIL_MS, untilMs);
            return true;
        }
        if (!table.isInLevel() || slab.isFull() || byAccount.count(accountId) >= OF_ACCOUNT_MAX)
        {
            return false;
        }
        givenReason.wrap(channelName, 0, 0);
        channel.wrap(channelName);
        add(accountId, channelId, sinceMs, untilMs);

        return true;
    }

    /** As {@link #restore}, for the end of one mute, or of all mutes of an account. */
    public void restoreLifting(final long accountId, final long channelId, final boolean isOfAll)
    {
        if (isOfAll)
        {
            onAccountDeleted(accountId);
        }
        else if (find(accountId, channelId) != Slab.NONE)
        {
            table.remove(find(accountId, channelId));
        }
    }

    /** Lifts the account's mute in one channel, or all of its mutes. */
    public void on(final Node from, final UnmuteAccountDecoder command)
    {
        if (!feed.hasRoom(byAccount.count(command.accountId()), FEED_BYTES_MAX))
        {
            reply(from, command.commandId(), RefusalCode.FEED_FULL, 0);
            return;
        }

        int lifted = 0;
        int mute = byAccount.first(command.accountId());
        while (mute != Slab.NONE)
        {
            final int next = byAccount.next(mute);
            if (command.channelId() == 0 || command.channelId() == slab.get(mute, CHANNEL_ID))
            {
                announce(mute, false);
                table.remove(mute);
                lifted++;
            }
            mute = next;
        }
        reply(from, command.commandId(), RefusalCode.NONE, lifted);
    }

    @Override
    public void onAccountLoggedIn(final int user)
    {
        onUserEntered(user);
    }

    @Override
    public void onUserEntered(final int user)
    {
        if (slab.count() > 0)
        {
            for (int mute = byAccount.first(users.accountId(user)); mute != Slab.NONE; mute = byAccount.next(mute))
            {
                sendToSession(user, mute, true);
            }
        }
    }

    @Override
    public void onAccountDeleted(final long accountId)
    {
        for (int mute = byAccount.first(accountId); mute != Slab.NONE; mute = byAccount.first(accountId))
        {
            table.remove(mute);
        }
    }

    @Override
    public void tick()
    {
        for (int i = 0; i < EXPIRED_PER_TICK_MAX && slab.count() > 0; i++)
        {
            cursor.seek(byEnd.tree(), 0, 0);
            if (cursor.slot() == Slab.NONE || cursor.value() > clock.timestampMs())
            {
                return;
            }
            table.remove(cursor.slot());
        }
    }

    private int find(final long accountId, final long channelId)
    {
        int mute = byAccount.first(accountId);
        while (mute != Slab.NONE && slab.get(mute, CHANNEL_ID) != channelId)
        {
            mute = byAccount.next(mute);
        }

        return mute;
    }

    private void announce(final int mute, final boolean isInForce)
    {
        final int user = users.byAccount(slab.get(mute, ACCOUNT));
        if (user != UserDirectory.NONE && !users.isDetached(user))
        {
            sendToSession(user, mute, isInForce);
        }

        final DirectBuffer reason = reasonOf(mute);
        feed.append(accountMuteChanged.wrapAndApplyHeader(feed.scratch(), 0, feed.header())
            .accountId(slab.get(mute, ACCOUNT))
            .channelId(slab.get(mute, CHANNEL_ID))
            .untilMs(slab.get(mute, UNTIL_MS))
            .isInForce(isInForce ? BooleanType.TRUE : BooleanType.FALSE)
            .putReason(reason, 0, reason.capacity())
            .limit());
    }

    private void sendToSession(final int user, final int mute, final boolean isInForce)
    {
        final long untilMs = slab.get(mute, UNTIL_MS) == 0 ? Long.MAX_VALUE : slab.get(mute, UNTIL_MS);
        final DirectBuffer reason = reasonOf(mute);
        userMuteChanged.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .userId(users.id(user))
            .channelId(slab.get(mute, CHANNEL_ID))
            .untilMs(isInForce ? untilMs : LIFTED)
            .putReason(reason, 0, reason.capacity());
        outboxes.send(nodes.byId(users.nodeId(user)), userMuteChanged.limit());
    }

    /** Returns a view of the reason without its padding, which is valid until the next call. */
    private DirectBuffer reasonOf(final int mute)
    {
        final int offset = slab.offset(mute) + REASON.offset();
        int length = REASON_BYTES;
        while (length > 0 && slab.buffer(mute).getByte(offset + length - 1) == 0)
        {
            length--;
        }
        storedReason.wrap(slab.buffer(mute), offset, length);

        return storedReason;
    }

    private void reply(final Node to, final long commandId, final RefusalCode code, final int changed)
    {
        if (code != RefusalCode.NONE)
        {
            refusals.count(code);
        }
        outboxes.send(to, mutesApplied.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .commandId(commandId).changed(changed).code(code).limit());
    }
}
