package io.muster.session.chat;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ChatFollowedEncoder;
import io.muster.codecs.ChatKind;
import io.muster.codecs.FetchChatEncoder;
import io.muster.codecs.FollowChatDecoder;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.MarkChatReadDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PostChatEncoder;
import io.muster.codecs.ReadChatDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SendChatDecoder;
import io.muster.codecs.StoreChatMarkEncoder;
import io.muster.codecs.UnfollowChatDecoder;
import io.muster.codecs.guild.GuildPermissions;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.ChatChannels;
import io.muster.codecs.world.Owners;
import io.muster.node.playername.CheckedName;
import io.muster.session.moderation.MutedPlayers;
import io.muster.session.player.Player;
import io.muster.session.player.PlayerPublisher;
import io.muster.session.world.WorldNodes;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Checks the chat calls of players, and passes them on to world nodes. Allocates nothing for a message. */
public final class ChatCalls
{
    private static final long REFUSED = 0;

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final ChatFollowedEncoder followed = new ChatFollowedEncoder();
    private final PostChatEncoder post = new PostChatEncoder();
    private final FetchChatEncoder fetch = new FetchChatEncoder();
    private final StoreChatMarkEncoder mark = new StoreChatMarkEncoder();
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final UnsafeBuffer name = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer text = new UnsafeBuffer(0, 0);
    private final PlayerPublisher publisher;
    private final WorldNodes world;
    private final ChannelAccess access;
    private final ChannelReaders readers;
    private final SenderRates rates;
    private final MutedPlayers mutes;
    private final boolean mayVisitorsSend;

    public ChatCalls(
        final PlayerPublisher publisher,
        final WorldNodes world,
        final ChannelAccess access,
        final ChannelReaders readers,
        final SenderRates rates,
        final MutedPlayers mutes,
        final boolean mayVisitorsSend)
    {
        this.publisher = publisher;
        this.world = world;
        this.access = access;
        this.readers = readers;
        this.rates = rates;
        this.mutes = mutes;
        this.mayVisitorsSend = mayVisitorsSend;
    }

    public void on(final Player player, final FollowChatDecoder call)
    {
        call.wrapName(name);
        final long channelId = readable(player, call.callId(), call.kindRaw(), call.key());
        if (channelId != REFUSED && readers.follow(player, channelId))
        {
            confirm(player, call.callId(), channelId);
        }
        else if (channelId != REFUSED)
        {
            refuse(player, call.callId(), RefusalCode.CHAT_CHANNELS_TOO_MANY);
        }
    }

    public void on(final Player player, final UnfollowChatDecoder call)
    {
        readers.unfollow(player, call.channelId());
        confirm(player, call.callId(), call.channelId());
    }

    private void confirm(final Player player, final long callId, final long channelId)
    {
        publisher.send(player, buffer,
            followed.wrapAndApplyHeader(buffer, 0, header).callId(callId).channelId(channelId).limit());
    }

    public void on(final Player player, final SendChatDecoder call)
    {
        call.wrapName(name);
        call.wrapText(text);
        final long callId = call.callId();
        final long channelId = writable(player, callId, call.kindRaw(), call.key());
        final long contentHash = TextHash.of(text) + TextHash.mix(channelId);
        if (channelId == REFUSED || mutes.refuse(player, callId, channelId) ||
            !rates.admit(player, callId, call.messageId(), contentHash))
        {
            return;
        }
        post.wrapAndApplyHeader(buffer, 0, header).connectionId(world.connectionIdOf(player)).callId(callId)
            .channelId(channelId).messageId(call.messageId()).accountId(player.accountId).userId(player.userId())
            .nodeId(world.ownNodeId()).attempt(call.attempt()).putText(text, 0, text.capacity());
        // The sender's own world node keeps its rate to strangers.
        final long owner = call.kind() == ChatKind.INBOX ? player.accountId : ChatChannels.ownerOf(channelId);
        world.sendToOthers(owner, call.attempt(), rates.describe(player, call.messageId(), contentHash, post));
        world.send(owner, call.attempt(), buffer, post.limit());
    }

    public void on(final Player player, final ReadChatDecoder call)
    {
        call.wrapName(name);
        final long channelId = readable(player, call.callId(), call.kindRaw(), call.key());
        if (channelId != REFUSED)
        {
            fetch.wrapAndApplyHeader(buffer, 0, header).connectionId(world.connectionIdOf(player)).callId(call.callId())
                .channelId(channelId).accountId(player.accountId).number(call.number()).nodeId(world.ownNodeId())
                .isAscending(call.isAscendingRaw() == 0 ? BooleanType.FALSE : BooleanType.TRUE)
                .messagesMax(call.messagesMax());
            world.send(ChatChannels.ownerOf(channelId), call.attempt(), buffer, fetch.limit());
        }
    }

    public void on(final Player player, final MarkChatReadDecoder call)
    {
        final short kind = call.kindRaw();
        final long channelId = kind == ChatKind.INBOX.value() || kind == ChatKind.NOTIFICATIONS.value() ?
            readable(player, call.callId(), kind, 0) : refuse(player, call.callId(), RefusalCode.CHAT_READ_ONLY);
        if (channelId != REFUSED)
        {
            mark.wrapAndApplyHeader(buffer, 0, header).connectionId(world.connectionIdOf(player)).callId(call.callId())
                .channelId(channelId).number(call.number()).nodeId(world.ownNodeId());
            world.send(player.accountId, call.attempt(), buffer, mark.limit());
        }
    }

    /** Returns the channel of a send, or refuses the call. The key of an inbox is the recipient. */
    private long writable(final Player player, final long callId, final short kindValue, final long key)
    {
        final long channelId = readable(player, callId, kindValue, key);
        if (channelId == REFUSED)
        {
            return REFUSED;
        }
        if (player.accountId == 0 && !mayVisitorsSend)
        {
            return refuse(player, callId, RefusalCode.ACCOUNT_REQUIRED);
        }
        return switch (ChatChannels.kindOf(channelId))
        {
            case NAMED, PARTY, INSTANCE -> channelId;
            case GUILD -> GuildPermissions.has(player.guildPermissions(), GuildPermission.CHAT) ?
                channelId : refuse(player, callId, RefusalCode.CHAT_READ_ONLY);
            case INBOX -> Owners.isAccount(key) ?
                ChatChannels.of(ChatKind.INBOX, key) : refuse(player, callId, RefusalCode.ACCOUNT_UNKNOWN);
            default -> refuse(player, callId, RefusalCode.CHAT_READ_ONLY);
        };
    }

    /** Returns the channel that a call names together with {@link #name}, or refuses the call. */
    private long readable(final Player player, final long callId, final short kindValue, final long key)
    {
        if (!player.state().isLoggedIn() || player.userId() == 0)
        {
            return refuse(player, callId, RefusalCode.NOT_LOGGED_IN);
        }
        if (kindValue < ChatKind.NAMED.value() || kindValue > ChatKind.ANNOUNCEMENTS.value())
        {
            return refuse(player, callId, RefusalCode.FRAME_MALFORMED);
        }
        if (world.isEmpty())
        {
            world.refuse(player, callId);
            return REFUSED;
        }

        final ChatKind kind = ChatKind.get(kindValue);
        if (kind == ChatKind.NAMED)
        {
            final CheckedName checked = access.check(name);
            return checked.refusal() == RefusalCode.NONE ?
                ChatChannels.of(kind, checked.keyHigh()) : refuse(player, callId, checked.refusal());
        }
        if (ChatChannels.isPersonal(kind))
        {
            return player.accountId != 0 ?
                ChatChannels.of(kind, player.accountId) : refuse(player, callId, RefusalCode.ACCOUNT_REQUIRED);
        }
        if (ChannelAccess.mayRead(player, kind, key))
        {
            return kind == ChatKind.ANNOUNCEMENTS ? ChatChannels.ANNOUNCEMENTS : ChatChannels.of(kind, key);
        }
        // Without a reply the player repeats the call, and by then its groups are known.
        return access.isSettled(player) ? refuse(player, callId, RefusalCode.CHAT_NOT_MEMBER) : REFUSED;
    }

    private long refuse(final Player player, final long callId, final RefusalCode code)
    {
        publisher.callRefused(player, code, callId);
        return REFUSED;
    }
}
