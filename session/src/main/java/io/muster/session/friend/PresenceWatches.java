package io.muster.session.friend;

import io.muster.codecs.BooleanType;
import io.muster.codecs.FindPresencesEncoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PresenceChangedEncoder;
import io.muster.codecs.PresenceState;
import io.muster.codecs.PresencesFoundDecoder;
import io.muster.session.backend.Backend;
import io.muster.session.backend.QueryPublisher;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Sends players the presence of their friends. While any player watches, the node asks a replica ten times a second
 * which accounts have changed, and then reads the presence of those that it watches. So the master sends nothing, and
 * the cost follows the changes and not the number of friends.
 */
public final class PresenceWatches implements Feature
{
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final int ACCOUNTS_MAX = FindPresencesEncoder.AccountsEncoder.countMaxValue();
    /** Above the ids of the queries of players and of room lists. */
    private static final long FIRST_QUERY_ID = 3L << 61;
    private static final long[] NONE = {};

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FindPresencesEncoder findPresences = new FindPresencesEncoder();
    private final PresenceChangedEncoder presenceChanged = new PresenceChangedEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[QueryPublisher.QUERY_BYTES_MAX]);
    private final Long2ObjectHashMap<WatchedAccount> accounts = new Long2ObjectHashMap<>();
    private final ArrayDeque<WatchedAccount> queued = new ArrayDeque<>();
    private final List<WatchedAccount> asked = new ArrayList<>();
    private final NanoClock clock;
    private final PlayerPublisher publisher;
    private final Backend backend;
    private final int nodeId;
    /** The accounts that each connection watches, in ascending order; or null. */
    private final long[][] idsBySlot;

    private long queryId = FIRST_QUERY_ID;
    private boolean isQuerying;
    private long dueNs;
    /** Of the last result. Later results must not be older. */
    private long position;
    private long changesPosition;
    private int changesSkipped;

    public PresenceWatches(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final Backend backend,
        final int nodeId)
    {
        this.clock = clock;
        this.publisher = publisher;
        this.backend = backend;
        this.nodeId = nodeId;
        idsBySlot = new long[players.slots()][];
        dueNs = clock.nanoTime();
    }

    /** Replaces the accounts that a player watches. The player receives the presence of each new account. */
    void watch(final Player player, final LongArrayList accountIds)
    {
        final long[] before = idsBySlot[player.slot()] == null ? NONE : idsBySlot[player.slot()];
        final long[] after = accountIds.toLongArray();
        Arrays.sort(after);
        idsBySlot[player.slot()] = after;

        removeWatcher(player, before, after);
        for (final long id : after)
        {
            if (Arrays.binarySearch(before, id) < 0)
            {
                addWatcher(player, accounts.computeIfAbsent(id, (long newId) -> new WatchedAccount(newId)));
            }
        }
    }

    private void addWatcher(final Player player, final WatchedAccount account)
    {
        account.watchers.add(player);
        if (account.state == null)
        {
            enqueue(account);
            dueNs = clock.nanoTime();
        }
        else
        {
            send(player, account);
        }
    }

    private void removeWatcher(final Player player, final long[] ids, final long[] keptIds)
    {
        for (final long id : ids)
        {
            final WatchedAccount account = accounts.get(id);
            if (Arrays.binarySearch(keptIds, id) < 0 && account.watchers.remove(player) && account.watchers.isEmpty())
            {
                accounts.remove(id);
            }
        }
        if (accounts.isEmpty())
        {
            queued.clear();
            changesPosition = 0;
        }
    }

    @Override
    public void onClosed(final Player player)
    {
        if (idsBySlot[player.slot()] != null)
        {
            removeWatcher(player, idsBySlot[player.slot()], NONE);
            idsBySlot[player.slot()] = null;
        }
    }

    /** The masters may have another log now, with lower positions. */
    @Override
    public void onRegistered()
    {
        onQueryFailed(queryId);
        position = 0;
        changesPosition = 0;
    }

    @Override
    public void sweep(final long nowNs)
    {
        if (!isQuerying && !accounts.isEmpty() && nowNs - dueNs >= 0)
        {
            query(nowNs);
        }
    }

    private void query(final long nowNs)
    {
        while (asked.size() < ACCOUNTS_MAX && !queued.isEmpty())
        {
            final WatchedAccount account = queued.remove();
            account.isQueued = false;
            asked.add(account);
        }

        final FindPresencesEncoder.AccountsEncoder entries = findPresences.wrapAndApplyHeader(buffer, 0, header)
            .queryId(++queryId)
            .position(Math.max(position, backend.position()))
            .changesPosition(changesPosition)
            .changesSkipped(changesSkipped)
            .nodeId(nodeId)
            .accountsCount(asked.size());
        for (int i = 0; i < asked.size(); i++)
        {
            entries.next().accountId(asked.get(i).id);
        }

        isQuerying = true;
        dueNs = nowNs + INTERVAL_NS;
        if (!backend.sendQuery(buffer, 0, findPresences.limit(), queryId, nowNs))
        {
            onQueryFailed(queryId);
        }
    }

    /** Handles a query without a result. Players keep the last presence while no replica answers. */
    public void onQueryFailed(final long failedQueryId)
    {
        if (isQuerying && failedQueryId == queryId)
        {
            isQuerying = false;
            for (int i = 0; i < asked.size(); i++)
            {
                enqueue(asked.get(i));
            }
            asked.clear();
        }
    }

    public void on(final PresencesFoundDecoder result)
    {
        if (!isQuerying || result.queryId() != queryId)
        {
            return;
        }

        isQuerying = false;
        asked.clear();
        position = result.position();
        changesPosition = result.changesPosition();
        changesSkipped = result.changesSkipped();
        readChanges(result);

        final PresencesFoundDecoder.PresencesDecoder entries = result.presences();
        while (entries.hasNext())
        {
            final int gameIndex = result.limit() + PresencesFoundDecoder.PresencesDecoder.gameTypeEncodingOffset();
            final WatchedAccount account = accounts.get(entries.next().accountId());
            if (account != null)
            {
                update(account, entries.state(), entries.instanceId(),
                    GameTypes.head(result.buffer(), gameIndex), GameTypes.tail(result.buffer(), gameIndex));
            }
        }

        if (!queued.isEmpty() || changesPosition <= position)
        {
            query(clock.nanoTime());
        }
    }

    private void readChanges(final PresencesFoundDecoder result)
    {
        if (result.hasGap() == BooleanType.TRUE)
        {
            for (final WatchedAccount account : accounts.values())
            {
                enqueue(account);
            }
        }

        final PresencesFoundDecoder.ChangesDecoder changes = result.changes();
        while (changes.hasNext())
        {
            enqueue(accounts.get(changes.next().accountId()));
        }
    }

    private void enqueue(final WatchedAccount account)
    {
        if (account != null && !account.isQueued && !account.watchers.isEmpty())
        {
            account.isQueued = true;
            queued.add(account);
        }
    }

    /** Even a repeated OFFLINE would reveal an invisible account, so a player receives only changes that it sees. */
    private void update(
        final WatchedAccount account,
        final PresenceState state,
        final long instanceId,
        final long gameHead,
        final long gameTail)
    {
        final PresenceState seenBefore = account.stateForOthers();
        final boolean isStateChanged = state != account.state;
        final boolean isGameChanged =
            instanceId != account.instanceId || gameHead != account.gameHead || gameTail != account.gameTail;
        account.state = state;
        account.instanceId = instanceId;
        account.gameHead = gameHead;
        account.gameTail = gameTail;

        final boolean isSeen = isGameChanged || account.stateForOthers() != seenBefore;
        for (int i = 0; i < account.watchers.size(); i++)
        {
            if (isSeen || isStateChanged && account.watchers.get(i).accountId == account.id)
            {
                send(account.watchers.get(i), account);
            }
        }
    }

    private void send(final Player player, final WatchedAccount account)
    {
        presenceChanged.wrapAndApplyHeader(buffer, 0, header)
            .accountId(account.id).instanceId(account.instanceId).state(account.stateFor(player));
        GameTypes.put(buffer, presenceChanged.offset() + PresenceChangedEncoder.gameTypeEncodingOffset(),
            account.gameHead, account.gameTail);
        publisher.send(player, buffer, presenceChanged.limit());
    }
}
