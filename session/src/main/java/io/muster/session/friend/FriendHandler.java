package io.muster.session.friend;

import io.muster.codecs.BlocksWantedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.FriendRelation;
import io.muster.codecs.FriendsChangedDecoder;
import io.muster.codecs.FriendsListedEncoder;
import io.muster.codecs.FriendsLoadedDecoder;
import io.muster.codecs.ListFriendsDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnteredDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.FriendLimits;
import io.muster.codecs.world.SlotTable;
import io.muster.session.backend.Backend;
import io.muster.session.feature.Feature;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.player.Relations;
import io.muster.session.world.WorldNodes;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongArrayList;
import org.agrona.concurrent.NanoClock;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Keeps the lists of friends of this node's accounts up to date, and passes them on. */
public final class FriendHandler implements Feature
{
    /** Repairs a list whose notice was lost, because a world node and the acting player have both crashed. */
    private static final long REFRESH_NS = TimeUnit.MINUTES.toNanos(5);
    /** The time after which blocks that have found no room in the master are sent again. */
    private static final long MIRROR_AGAIN_NS = TimeUnit.SECONDS.toNanos(20);
    /** The pause between attempts grows by a second up to this number, so that an outage causes little traffic. */
    private static final int PAUSE_STEPS_MAX = 5;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final FriendsListedEncoder friendsListed = new FriendsListedEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final LongArrayList watched = new LongArrayList();
    private final LongArrayList blocked = new LongArrayList();
    private final NanoClock clock;
    private final Players players;
    private final PlayerPublisher publisher;
    private final WorldNodes world;
    private final BlockMirror mirror;
    private final PresenceWatches presences;
    private final Consumer<Player> onBlocksChanged;
    private final ListState[] statesBySlot;

    private long lastLoadId;

    /** @param onBlocksChanged receives a player whose blocks have changed, have loaded, or have failed to load. */
    public FriendHandler(
        final NanoClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final WorldNodes world,
        final Backend backend,
        final PresenceWatches presences,
        final Consumer<Player> onBlocksChanged)
    {
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.world = world;
        mirror = new BlockMirror(backend);
        this.presences = presences;
        this.onBlocksChanged = onBlocksChanged;
        statesBySlot = new ListState[players.slots()];
    }

    @Override
    public void onUserEntered(final Player player, final UserEnteredDecoder event)
    {
        if (player.accountId != 0)
        {
            final ListState state = stateOf(player);
            state.isMirrored = event.resumed() != BooleanType.TRUE;
            player.awaitsBlocks |= state.wantedLoadId == 0;
            player.relations().hasUnconfirmedBlocks |= state.isMirrored;
            reload(player, 0, 0);
        }
    }

    public void on(final Player player, final ListFriendsDecoder call)
    {
        if (!player.state().isLoggedIn() || player.accountId == 0)
        {
            publisher.callRefused(player,
                player.state().isLoggedIn() ? RefusalCode.ACCOUNT_REQUIRED : RefusalCode.NOT_LOGGED_IN, call.callId());
            return;
        }

        stateOf(player).isSubscribed = true;
        stateOf(player).listCallId = call.callId();
        reload(player, call.callId(), call.attempt());
        if (world.isEmpty())
        {
            world.refuse(player, call.callId());
        }
    }

    /** The call may be of an earlier connection, whose client counts its calls differently. */
    public void on(final FriendsChangedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null)
        {
            final boolean isCaller = event.callId() != 0 && world.playerOf(event.connectionId()) == player;
            stateOf(player).isSubscribed |= isCaller;
            reload(player, isCaller ? event.callId() : 0, 0);
        }
    }

    public void on(final BlocksWantedDecoder event)
    {
        final Player player = players.byUser(event.userId());
        if (player != null)
        {
            final ListState state = stateOf(player);
            state.isMirrored = false;
            state.dueNs = state.isStale() ? state.dueNs : clock.nanoTime() + MIRROR_AGAIN_NS;
        }
    }

    private void reload(final Player player, final long callId, final int attempt)
    {
        stateOf(player).attempts = attempt;
        stateOf(player).wantedLoadId = lastLoadId + 1;
        load(player, callId);
    }

    private void load(final Player player, final long callId)
    {
        final ListState state = stateOf(player);
        if (state.attempts > 1)
        {
            reportMissingBlocks(player);
        }
        world.loadFriends(player, ++lastLoadId, callId, state.attempts++);
        state.dueNs = clock.nanoTime() + SlotTable.REPEAT_NS * Math.min(PAUSE_STEPS_MAX, 1 + state.attempts / 3);
    }

    public void on(final FriendsLoadedDecoder packet)
    {
        final Player player = world.playerOf(packet.connectionId());
        if (player == null || !player.state().isLoggedIn() || packet.loadId() <= stateOf(player).appliedLoadId)
        {
            return;
        }

        if (packet.code() == RefusalCode.NONE)
        {
            apply(player, stateOf(player), packet);
            stopAwaiting(player);
            return;
        }

        if (packet.callId() != 0 && packet.callId() == stateOf(player).listCallId)
        {
            publisher.callRefused(player, packet.code(), packet.callId());
        }
        reportMissingBlocks(player);
    }

    /** A list that cannot be passed on now stays stale, so a later load repeats these steps. */
    private void apply(final Player player, final ListState state, final FriendsLoadedDecoder packet)
    {
        final long hash = read(packet);
        if (!hasSameBlocks(player))
        {
            player.relations().blocked = blocked.isEmpty() ? Relations.NO_BLOCKS : blocked.toLongArray();
            state.isMirrored = false;
            onBlocksChanged.accept(player);
        }
        state.isMirrored = state.isMirrored || mirror.send(player);

        if (state.isSubscribed && (packet.callId() != 0 || hash != state.sentHash))
        {
            if (!publisher.trySend(player, buffer, friendsListed.limit()))
            {
                state.sentHash = 0;
                return;
            }
            state.sentHash = hash;
            watched.addLong(player.accountId);
            presences.watch(player, watched);
        }
        state.appliedLoadId = packet.loadId();
        if (!state.isStale() && state.isMirrored)
        {
            state.attempts = 0;
            state.dueNs = clock.nanoTime() + REFRESH_NS;
        }
    }

    /** Collects the friends and the blocks, and encodes the list for the player. @return a hash of the list. */
    private long read(final FriendsLoadedDecoder packet)
    {
        watched.clear();
        blocked.clear();
        long hash = 1;
        final FriendsLoadedDecoder.RelationsDecoder source = packet.relations();
        final FriendsListedEncoder.RelationsEncoder target =
            friendsListed.wrapAndApplyHeader(buffer, 0, header).callId(packet.callId()).relationsCount(source.count());
        while (source.hasNext())
        {
            final long id = source.next().accountId();
            final FriendRelation relation = source.relation();
            target.next().accountId(id).relation(relation);
            hash = TextHash.mix(TextHash.mix(hash + id) + relation.value());
            if (relation == FriendRelation.FRIEND)
            {
                watched.addLong(id);
            }
            else if (relation == FriendRelation.BLOCKED && blocked.size() < FriendLimits.BLOCKS_MAX)
            {
                blocked.addLong(id);
            }
        }
        return hash;
    }

    private boolean hasSameBlocks(final Player player)
    {
        boolean isSame = player.blocked().length == blocked.size();
        for (int i = 0; isSame && i < blocked.size(); i++)
        {
            isSame = player.blocked()[i] == blocked.getLong(i);
        }
        return isSame;
    }

    /** Notifies the master if it takes a player to have no blocks, although the store has not confirmed that. */
    public void reportMissingBlocks(final Player player)
    {
        if (player.hasUnconfirmedBlocks() && mirror.sendNotLoaded(player))
        {
            player.relations().hasUnconfirmedBlocks = false;
            stateOf(player).isMirrored = false;
            onBlocksChanged.accept(player);
        }
    }

    private void stopAwaiting(final Player player)
    {
        if (player.awaitsBlocks)
        {
            player.awaitsBlocks = false;
            player.relations().hasUnconfirmedBlocks = false;
            onBlocksChanged.accept(player);
        }
    }

    @Override
    public void sweep(final Player player, final long nowNs)
    {
        final ListState state = statesBySlot[player.slot()];
        if (state != null && state.wantedLoadId != 0 && nowNs - state.dueNs >= 0 &&
            (state.isStale() || !state.isMirrored || state.isSubscribed))
        {
            load(player, 0);
        }
    }

    @Override
    public void onClosed(final Player player)
    {
        if (statesBySlot[player.slot()] != null)
        {
            statesBySlot[player.slot()].clear();
        }
    }

    /** Allocates only for a slot that never had an account. */
    private ListState stateOf(final Player player)
    {
        if (statesBySlot[player.slot()] == null)
        {
            statesBySlot[player.slot()] = new ListState();
        }
        return statesBySlot[player.slot()];
    }
}
