package io.muster.client;

import io.muster.client.call.CallRefusedException;
import io.muster.client.wire.FrameListener;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.ClosingDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.MatchFoundDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MoveToNodeDecoder;
import io.muster.codecs.OutagesDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RefusedDecoder;
import io.muster.codecs.ResyncDecoder;
import io.muster.codecs.SessionNodesDecoder;
import io.muster.codecs.TicketEndedDecoder;
import io.muster.codecs.UserDescribedDecoder;
import io.muster.codecs.WelcomeDecoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.player.PlayerDispatcher;
import io.muster.codecs.player.RetryRule;
import org.agrona.DirectBuffer;

import java.nio.ByteOrder;
import java.util.EnumMap;
import java.util.Map;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/** Receives the messages for a player from its session node. Each frame is checked before it is decoded. */
final class SessionAdapter
{
    private static final Flow RECEIVED = Flow.of("session,master,replica,world>player");

    private final PlayerDispatcher handlers = new PlayerDispatcher();
    private final Player player;
    private final PlayerSession session;
    private final Client client;
    private FrameListener frameListener;

    SessionAdapter(final Player player, final PlayerSession session, final Client client)
    {
        this.player = player;
        this.session = session;
        this.client = client;
        addHandlers();
    }

    /** A reply that only completes a future needs no handler. The facets do not exist yet, so lambdas look them up. */
    private void addHandlers()
    {
        handlers.onSessionNodes(this::on);
        handlers.onWelcome(this::on);
        handlers.onRefused(this::on);
        handlers.onClosing(this::on);
        handlers.onSessionHeartbeat((it) -> session.onHeartbeat(it.clientNs()));
        handlers.onUserDescribed(this::on);
        handlers.onSeatGranted((it) -> player.seatEvents().on(it));
        handlers.onSeatClosed((it) -> player.seatEvents().on(it));
        handlers.onTransferFailed((it) -> player.seatEvents().on(it));
        handlers.onOutput(player::onOutput);
        handlers.onState(player::onState);
        handlers.onOutages(this::on);
        handlers.onResync(this::on);
        handlers.onNearerNode((it) -> session.approach(client.nodes().byId(it.nodeId())));
        handlers.onDatagramsOffered(session::on);
        handlers.onMoveToNode(this::on);
        handlers.onAttached(player::onAttached);
        handlers.onTicketStatus((it) -> player.facets().tickets.on(it));
        handlers.onTicketRestored((it) -> player.facets().tickets.on(it));
        handlers.onPartyRequestApplied((it) -> player.facets().party.on(it));
        handlers.onPartyChanged((it) -> player.facets().party.on(it));
        handlers.onPartyMembersNamed((it) -> player.facets().party.on(it));
        handlers.onPartyInvitationsChanged((it) -> player.facets().party.on(it));
        handlers.onMatchFound(this::on);
        handlers.onTicketEnded(this::on);
        handlers.onTypesAnnounced((it) -> player.facets().versions.on(it));
        handlers.onChatPosted((it) -> player.facets().chat.on(it));
        handlers.onChatAdvanced((it) -> player.facets().chat.on(it));
        handlers.onChatEnded((it) -> player.facets().chat.on(it));
        handlers.onGuildRequestApplied((it) -> player.facets().guild.on(it));
        handlers.onGuildTransferEnded((it) -> player.facets().guild.on(it));
        handlers.onGuildOfferChanged((it) -> player.facets().guild.on(it));
        handlers.onGuildMembership((it) -> player.facets().guild.on(it));
        handlers.onGuildChanged((it) -> player.facets().guild.on(it));
        handlers.onBalancesChanged((it) -> player.facets().onAccountChanged(it.isOfGame() == BooleanType.TRUE));
        handlers.onVersionReplaced((it) -> player.facets().versions.shown().onChanged());
        handlers.onGuildStatesChanged((it) -> player.facets().guild.on(it));
        handlers.onRoomsFound((it) -> player.facets().rooms.on(it));
        handlers.onRoomsChanged((it) -> player.facets().rooms.on(it));
        handlers.onFriendsListed((it) -> player.facets().friends.on(it));
        handlers.onPresenceChanged((it) -> player.facets().friends.on(it));
        handlers.onNameChanged(session::on);
        handlers.onAccountAccepted(session::on);
        handlers.onCallRefused(this::on);
    }

    void frameListener(final FrameListener tap)
    {
        this.frameListener = tap;
    }

    void onFrame(final DirectBuffer frame)
    {
        final RefusalCode code = FRAMES.check(RECEIVED, frame, 0, frame.capacity());
        if (code == RefusalCode.TEMPLATE_UNKNOWN &&
            new MessageHeaderDecoder().wrap(frame, 0).version() > MessageHeaderDecoder.SCHEMA_VERSION)
        {
            session.onFrameReceived(); // A later version has added the message.
            return;
        }
        if (code != RefusalCode.NONE)
        {
            session.onLost(code, "the session node sent an invalid message of " + frame.capacity() + " bytes: " +
                code);
            return;
        }
        final int templateId = FrameSchema.templateId(frame, 0);
        if (session.region().holds(templateId, frame))
        {
            return;
        }
        if (frameListener != null)
        {
            frameListener.onReceived(templateId, frame, client.nowNs());
        }
        dispatch(templateId, frame);
    }

    private void dispatch(final int templateId, final DirectBuffer frame)
    {
        session.onFrameReceived();
        final boolean isHandled = handlers.dispatch(templateId, frame);
        final RetryRule rule = PlayerDispatcher.ruleOfReply(templateId);
        if (rule == RetryRule.REQUEST)
        {
            // Each reply of the master begins with requestSeq and eventSeq. A handler has accepted the reply itself.
            final long requestSeq = frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH, ByteOrder.LITTLE_ENDIAN);
            if (isHandled || player.pending().acceptReply(
                frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH + Long.BYTES, ByteOrder.LITTLE_ENDIAN), requestSeq))
            {
                player.facets().plain.awaited.onReply(requestSeq, frame);
            }
        }
        else if (rule != null)
        {
            player.facets().calls.onReply(templateId, frame);
        }
    }

    private void on(final CallRefusedDecoder message)
    {
        final CallRefusedException refusal = new CallRefusedException(message);
        session.onLoginRefused(message.callId(), refusal);
        if (refusal.code() == RefusalCode.CONFIG_CHANGED)
        {
            player.facets().versions.shown().onChanged();
        }
        player.facets().calls.onRefused(message.callId(), refusal);
    }

    private void on(final MatchFoundDecoder message)
    {
        if (message.queue() != Keyword.NONE && !Keyword.isKeyword(message.queue()))
        {
            session.onLost(RefusalCode.FRAME_MALFORMED, "the session node sent a match with an invalid queue name");
        }
        else
        {
            player.facets().tickets.on(message);
        }
    }

    private void on(final TicketEndedDecoder message)
    {
        player.facets().versions.onAnyRefusal(message.code());
        player.facets().tickets.on(message);
    }

    private void on(final ClosingDecoder message)
    {
        session.onClosing(message.code(), message.sentence());
    }

    private void on(final MoveToNodeDecoder message)
    {
        session.onMove(message.nodeId(), message.delayMs());
    }

    private void on(final OutagesDecoder message)
    {
        final Map<Outage, BooleanType> flags = new EnumMap<>(Map.of(
            Outage.GAME_NODE_SILENT, message.isGameNodeSilent(),
            Outage.GAME_PAUSED, message.isGamePaused(),
            Outage.STORE_AWAY, message.isStoreAway(),
            Outage.WORLD_AWAY, message.isWorldAway()));
        flags.values().removeIf((flag) -> flag != BooleanType.TRUE);
        player.setOutages(flags.keySet());
    }

    private void on(final ResyncDecoder message)
    {
        player.onResync(message.eventSeq(), message.requestSeq());
    }

    private void on(final SessionNodesDecoder message)
    {
        session.region().onList(message.senderNodeId());
        client.onSessionNodes(ListedNodes.read(message, session.node()), ListedNodes.regions(message));
    }

    private void on(final WelcomeDecoder message)
    {
        final byte[] key = new byte[message.keyLength()];
        message.getKey(key, 0, key.length);
        final boolean isMove = session.hasMoved();
        if (session.onWelcome(key, message.heartbeatMs(), message.loginId()))
        {
            player.onWelcome(message, isMove);
        }
    }

    private void on(final RefusedDecoder message)
    {
        final RefusalCode code = message.code();
        player.facets().versions.onAnyRefusal(code);
        if (message.requestSeq() != 0)
        {
            player.pending().onRequestRefused(message.requestSeq(), message.eventSeq(), code, message.sentence());
        }
        else if (message.queryId() != 0)
        {
            player.pending().onQueryRefused(message.queryId(), code, message.sentence());
        }
        else
        {
            player.pending().onFrameRefused(code);
            session.onRefused(code, message.sentence());
        }
    }

    private void on(final UserDescribedDecoder message)
    {
        player.pending().onDescribed(message.queryId(), new UserDescription(
            message.position(),
            message.userId(),
            message.requestSeq(),
            message.eventSeq(),
            message.instanceId(),
            message.seat()));
    }
}
