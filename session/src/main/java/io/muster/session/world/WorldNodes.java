package io.muster.session.world;

import io.muster.codecs.AuthenticateEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.ChatKind;
import io.muster.codecs.CheckNameEncoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.LoadFriendsEncoder;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PlayerCallEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResetStep;
import io.muster.codecs.SlotsChangedDecoder;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.ChatChannels;
import io.muster.codecs.world.SlotTable;
import io.muster.node.playername.CheckedName;
import io.muster.session.backend.Backend;
import io.muster.session.feature.CycleClock;
import io.muster.session.feature.Feature;
import io.muster.session.moderation.MutedPlayers;
import io.muster.session.player.LoginProgress;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.player.Players;
import io.muster.session.ring.ConnectionIds;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.concurrent.TimeUnit;

/** The world nodes that have slots, and the packets for them. A packet may be lost. Allocates nothing for a packet. */
public final class WorldNodes implements Feature
{
    /** Maximum length of a call; a longer one is refused with FRAME_TOO_LARGE. */
    static final int CALL_BYTES_MAX = 20 * 1024;

    /** The time after a registration within which the master sends the table, if the cluster has a store. */
    private static final long CONFIRM_NS = TimeUnit.SECONDS.toNanos(2);

    /** A ticket may be valid only once, so its repeats stay with one node for longer than that node waits for Steam. */
    private static final int STEAM_ATTEMPTS = 4;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final PlayerCallEncoder playerCall = new PlayerCallEncoder();
    private final AuthenticateEncoder authenticate = new AuthenticateEncoder();
    private final CheckNameEncoder checkName = new CheckNameEncoder();
    private final LoadFriendsEncoder loadFriends = new LoadFriendsEncoder();
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH +
        PlayerCallEncoder.BLOCK_LENGTH + PlayerCallEncoder.messageHeaderLength() + CALL_BYTES_MAX]);
    private final UnsafeBuffer view = new UnsafeBuffer(0, 0);

    private final CycleClock clock;
    private final Players players;
    private final PlayerPublisher publisher;
    private final Backend backend;
    private final int nodeId;
    /**
     * Changes the connection ids that world nodes see. Each process counts its connections from 1, so a late reply to
     * an earlier process could otherwise give a stranger an account or a document.
     */
    private final long processMask;
    private final MutedPlayers mutes;
    private SlotTable slots = new SlotTable();
    private boolean isUnconfirmed;
    private long confirmNs;

    public WorldNodes(
        final CycleClock clock,
        final Players players,
        final PlayerPublisher publisher,
        final Backend backend,
        final int nodeId,
        final MutedPlayers mutes)
    {
        this.clock = clock;
        this.players = players;
        this.publisher = publisher;
        this.backend = backend;
        this.nodeId = nodeId;
        processMask = ConnectionIds.of(TextHash.mix(clock.time()) >>> Integer.SIZE, 0, 0);
        this.mutes = mutes;
    }

    public void on(final SlotsChangedDecoder event)
    {
        slots.on(event);
        isUnconfirmed = false;
    }

    @Override
    public void onRegistered()
    {
        isUnconfirmed = true;
        confirmNs = clock.nanoTime() + CONFIRM_NS;
    }

    /** Forgets the table if the masters have none, as after their data was wiped. */
    @Override
    public void sweep(final long nowNs)
    {
        if (isUnconfirmed && nowNs - confirmNs > 0)
        {
            isUnconfirmed = false;
            slots = slots.epoch() == 0 ? slots : new SlotTable();
        }
    }

    /** True if no world node has slots. */
    public boolean isEmpty()
    {
        return slots.isEmpty();
    }

    /** True if the cluster has a store, but no world node has slots. */
    public boolean isAway()
    {
        return slots.epoch() != 0 && slots.isEmpty();
    }

    /** Returns the epoch of the slot table, which changes whenever a world node comes or goes. */
    public long slotEpoch()
    {
        return slots.epoch();
    }

    /** Returns the id of this session node, to which world nodes reply. */
    public int ownNodeId()
    {
        return nodeId;
    }

    /** Returns the id by which world nodes know a connection. */
    public long connectionIdOf(final Player player)
    {
        return player.connectionId() ^ processMask;
    }

    /** Sends a feature's packet to the world node of an owner. There must be a world node. */
    public void send(final long owner, final int attempt, final DirectBuffer packet, final int length)
    {
        backend.sendPacket(slots.nodeOf(owner, attempt), packet, 0, length);
    }

    /** Sends a feature's packet to each world node that has slots. */
    public void sendToAll(final DirectBuffer packet, final int length)
    {
        for (int attempt = 0; attempt < slots.size(); attempt++)
        {
            send(0, attempt, packet, length);
        }
    }

    /** Sends a packet to each world node but that of an owner and an attempt. */
    public void sendToOthers(final long owner, final int attempt, final DirectBuffer packet)
    {
        for (int i = 1; i < slots.size(); i++)
        {
            send(owner, attempt + i, packet, packet.capacity());
        }
    }

    /** Returns the player of a reply, or null if its connection has ended. */
    public Player playerOf(final long repliedConnectionId)
    {
        final Player player = players.byConnection(repliedConnectionId ^ processMask);
        return player == null || player.closeCode != RefusalCode.NONE ? null : player;
    }

    /** Refuses a call for lack of a world node. The refusal has an end unless the cluster has never had a store. */
    public void refuse(final Player player, final long callId)
    {
        final boolean isTemporary = slots.epoch() != 0 || isUnconfirmed || !backend.isRegistered();
        publisher.callRefused(player, RefusalCode.NO_WORLD_NODE, callId,
            isTemporary ? clock.time() + TimeUnit.NANOSECONDS.toMillis(SlotTable.REPEAT_NS) : 0,
            PlayerPublisher.NO_DETAIL);
    }

    /** Sends the credential of a login. @param message positioned after its name. */
    public void authenticate(
        final Player player, final LoginAccountDecoder message, final CheckedName name, final boolean mayCreate)
    {
        authenticate.wrapAndApplyHeader(buffer, 0, header)
            .connectionId(player.connectionId() ^ processMask)
            .callId(message.callId())
            .nameKeyHigh(name.keyHigh())
            .nameKeyLow(name.keyLow())
            .networkHigh(0)
            .networkLow(player.network)
            .nodeId(nodeId)
            .kind(message.kind())
            .reset(resetOf(message))
            .mayCreate(mayCreate ? BooleanType.TRUE : BooleanType.FALSE)
            .isFull(player.login.isCreationDenied ? BooleanType.TRUE : BooleanType.FALSE)
            .name(name.text());
        message.wrapSubject(view);
        authenticate.putSubject(view, 0, view.capacity());
        message.wrapSecret(view);
        authenticate.putSecret(view, 0, view.capacity());
        final int attemptsOfNode = message.kind() == CredentialKind.STEAM ? STEAM_ATTEMPTS : 1;
        send(player.connectionId(), message.attempt() / attemptsOfNode, authenticate.limit());
    }

    private static ResetStep resetOf(final LoginAccountDecoder message)
    {
        return message.resetRaw() == ResetStep.ASK.value() ? ResetStep.ASK :
            message.resetRaw() == ResetStep.FINISH.value() ? ResetStep.FINISH : ResetStep.NONE;
    }

    /** Asks if a visitor may use its name, unless the last question was sent a moment ago with the same table. */
    public void checkName(final Player player)
    {
        final LoginProgress login = player.login;
        if (login.checks > 0 && login.checkEpoch == slots.epoch() &&
            clock.nanoTime() - login.checkNs < SlotTable.REPEAT_NS)
        {
            return;
        }
        login.checkNs = clock.nanoTime();
        login.checkEpoch = slots.epoch();
        checkName.wrapAndApplyHeader(buffer, 0, header)
            .connectionId(player.connectionId() ^ processMask)
            .nameKeyHigh(player.name.keyHigh())
            .nameKeyLow(player.name.keyLow())
            .nodeId(nodeId)
            .name(player.name.text());
        send(player.name.keyHigh(), login.checks++, checkName.limit());
    }

    /** Asks for the friends and blocks of a player's account, if there is a world node. */
    public void loadFriends(final Player player, final long loadId, final long callId, final int attempt)
    {
        if (!isEmpty())
        {
            loadFriends.wrapAndApplyHeader(buffer, 0, header)
                .connectionId(player.connectionId() ^ processMask)
                .accountId(player.accountId)
                .loadId(loadId)
                .callId(callId)
                .nodeId(nodeId);
            send(player.accountId, attempt, loadFriends.limit());
        }
    }

    void call(final Player player, final int attempt, final DirectBuffer call, final int offset, final int length)
    {
        playerCall.wrapAndApplyHeader(buffer, 0, header)
            .connectionId(player.connectionId() ^ processMask)
            .accountId(player.accountId)
            .networkHigh(0)
            .networkLow(player.network)
            .nodeId(nodeId)
            .keyEpoch(player.login.keyEpoch)
            .guildId(player.guildId())
            .guildPermissions(player.guildPermissions())
            .mutedUntilMs(mutes.untilMs(player, MutedPlayers.EVERYWHERE))
            .guildMutedUntilMs(mutes.untilMs(player, ChatChannels.of(ChatKind.GUILD, player.guildId())))
            .credentialId(player.login.credentialId)
            .putMessage(call, offset, length);
        send(player.accountId != 0 ? player.accountId : player.userId(), attempt, playerCall.limit());
    }

    private void send(final long owner, final int attempt, final int length)
    {
        backend.sendPacket(slots.nodeOf(owner, attempt), buffer, 0, length);
    }
}
