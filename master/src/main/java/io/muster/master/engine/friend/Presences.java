package io.muster.master.engine.friend;

import io.muster.codecs.Capability;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.PresenceState;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SetStatusDecoder;
import io.muster.codecs.StatusRecordDecoder;
import io.muster.codecs.StatusSetEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.Events;
import io.muster.master.engine.event.PlayerMessages;
import io.muster.master.engine.feature.Feature;
import io.muster.master.engine.feature.Features;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;

import java.util.List;

/**
 * The presence of accounts. It follows from the user directory, so a user that is detached for {@code master.grace} is
 * still online. Only the statuses away and invisible are stored. Invisible outlasts a logout, because the account would
 * otherwise be seen at each login.
 */
public final class Presences implements Feature
{
    /** The invisible accounts that a request examines to find a record that it can take. */
    private static final int EVICTIONS_TRIED_MAX = 16;

    private static final TableDefinition STATUSES =
        new TableDefinition("statuses", StatusRecordDecoder.TEMPLATE_ID, StatusRecordDecoder.BLOCK_LENGTH)
            .limit(ClusterSetting.BLOCKS_MAX)
            .recordBytes(56)
            .firstLevel(FeatureLevel.WORLD);
    private static final Field ACCOUNT = STATUSES.id("id", StatusRecordDecoder.accountIdEncodingOffset(), Long.BYTES);
    private static final Field STATUS = STATUSES.words("status", StatusRecordDecoder.statusEncodingOffset(),
        List.of("", "", "away", "", "invisible"), IndexDefinition.Kind.GROUP);

    private final StatusSetEncoder statusSet = new StatusSetEncoder();
    private final Table table;
    private final Slab slab;
    private final GroupIndex byStatus;
    private final UserDirectory users;
    private final PlayerMessages players;
    private final Features features;
    private final FeatureLevel level;

    /** @param directories receives the table of statuses. */
    public Presences(final Directories directories, final Events events, final Features features)
    {
        table = directories.tables().add(STATUSES);
        slab = table.slab();
        byStatus = (GroupIndex)table.index(IndexDefinition.Kind.GROUP, STATUS);
        users = directories.users();
        players = events.players();
        level = directories.settings().level();
        this.features = features;
    }

    /** Returns the presence of an account as other players may see it, which is never INVISIBLE. */
    public PresenceState stateOf(final long accountId)
    {
        final int user = users.byAccount(accountId);
        final PresenceState status = statusOf(accountId);
        if (user == UserDirectory.NONE || users.isLapsed(user) || status == PresenceState.INVISIBLE)
        {
            return PresenceState.OFFLINE;
        }
        return status == PresenceState.ONLINE && isPlaying(user) ? PresenceState.IN_GAME : status;
    }

    /** True if an account must appear offline to other players. */
    public boolean isInvisible(final long accountId)
    {
        return statusOf(accountId) == PresenceState.INVISIBLE;
    }

    boolean isPlaying(final int user)
    {
        return users.isSeated(user) && !users.isSpectator(user);
    }

    private PresenceState statusOf(final long accountId)
    {
        final int slot = table.find(accountId);
        return slot == Slab.NONE ? PresenceState.ONLINE : PresenceState.get((short)slab.get(slot, STATUS));
    }

    void on(final int user, final SetStatusDecoder request)
    {
        final long accountId = users.accountId(user);
        final PresenceState status = request.status();
        final RefusalCode refusal = refusalOf(accountId, status);
        if (refusal != RefusalCode.NONE)
        {
            players.refuse(user, refusal);
            return;
        }

        final boolean isChanged = status != statusOf(accountId);
        setStatus(accountId, status);
        statusSet.wrapAndApplyHeader(players.buffer(), 0, players.header());
        players.reply(user,
            StatusSetEncoder.requestSeqEncodingOffset(), StatusSetEncoder.eventSeqEncodingOffset(), statusSet.limit());
        if (isChanged)
        {
            features.onStatusChanged(user);
        }
    }

    private RefusalCode refusalOf(final long accountId, final PresenceState status)
    {
        if (status != PresenceState.ONLINE && status != PresenceState.AWAY && status != PresenceState.INVISIBLE)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (accountId == 0)
        {
            return RefusalCode.ACCOUNT_REQUIRED;
        }
        final boolean needsRecord = status != PresenceState.ONLINE && table.find(accountId) == Slab.NONE;
        return needsRecord && slab.isFull() && (level.has(Capability.LOSSLESS_TABLES) || !evict()) ?
            RefusalCode.STATUSES_FULL : RefusalCode.NONE;
    }

    /** At feature level 5, forgets the invisible account that has been offline longest. @return true for room. */
    private boolean evict()
    {
        for (int tried = 0; tried < EVICTIONS_TRIED_MAX && byStatus.count(PresenceState.INVISIBLE.value()) > 0; tried++)
        {
            final int oldest = byStatus.first(PresenceState.INVISIBLE.value());
            if (users.byAccount(slab.get(oldest, ACCOUNT)) == UserDirectory.NONE)
            {
                table.remove(oldest);
                return !slab.isFull();
            }
            setStatus(slab.get(oldest, ACCOUNT), PresenceState.INVISIBLE);
        }
        return false;
    }

    /** Makes the record the newest of its status. */
    private void setStatus(final long accountId, final PresenceState status)
    {
        int slot = table.find(accountId);
        if (slot == Slab.NONE && status != PresenceState.ONLINE)
        {
            slot = table.allocate();
            slab.put(slot, ACCOUNT, accountId);
            table.link(slot);
        }

        if (status != PresenceState.ONLINE)
        {
            table.put(slot, STATUS, 0);
            table.put(slot, STATUS, status.value());
        }
        else if (slot != Slab.NONE)
        {
            table.remove(slot);
        }
    }

    @Override
    public void onAccountDeleted(final long accountId)
    {
        setStatus(accountId, PresenceState.ONLINE);
    }

    @Override
    public void onUserRemoved(final int user)
    {
        if (slab.count() > 0)
        {
            final long accountId = users.accountId(user);
            setStatus(accountId, isInvisible(accountId) ? PresenceState.INVISIBLE : PresenceState.ONLINE);
        }
    }
}
