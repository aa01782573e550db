package io.muster.master.engine.event;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.UserEnteredEncoder;
import io.muster.codecs.UserLeftEncoder;
import io.muster.codecs.UserMovedEncoder;
import io.muster.codecs.UserRefusedEncoder;
import io.muster.codecs.UserSeatedEncoder;
import io.muster.codecs.UserUnseatedEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.ReplyFields;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.directory.UserFields;
import io.muster.master.engine.log.RefusalCounts;
import io.muster.master.engine.settings.ClusterSettings;
import org.agrona.DirectBuffer;

/**
 * Sends events about users to their session nodes. Replies and lost seats go into the user's mailbox.
 * UserSeated and UserUnseated precede them, so that the session node sends the user's inputs to the right game node.
 */
public final class UserEvents
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UserEnteredEncoder userEntered = new UserEnteredEncoder();
    private final UserRefusedEncoder userRefused = new UserRefusedEncoder();
    private final UserMovedEncoder userMoved = new UserMovedEncoder();
    private final UserLeftEncoder userLeft = new UserLeftEncoder();
    private final UserSeatedEncoder userSeated = new UserSeatedEncoder();
    private final UserUnseatedEncoder userUnseated = new UserUnseatedEncoder();
    private final Directories directories;
    private final NodeDirectory nodes;
    private final InstanceDirectory instances;
    private final UserDirectory users;
    private final GameTypeDirectory gameTypes;
    private final ClusterSettings settings;
    private final ReplyFields replies;
    private final PlayerMessages playerMessages;
    private final MailboxEvents mailboxes;
    private final OutboxWriter outboxes;
    private final RefusalCounts refusals;

    public UserEvents(
        final Directories directories,
        final PlayerMessages playerMessages,
        final MailboxEvents mailboxes,
        final OutboxWriter outboxes,
        final RefusalCounts refusals)
    {
        this.directories = directories;
        this.playerMessages = playerMessages;
        this.mailboxes = mailboxes;
        nodes = directories.nodes();
        instances = directories.instances();
        users = directories.users();
        gameTypes = directories.gameTypes();
        settings = directories.settings();
        replies = users.replies();
        this.outboxes = outboxes;
        this.refusals = refusals;
    }

    public void userEntered(final int user, final boolean isResumed)
    {
        final int instance = users.isSeated(user) ? instances.byId(users.instanceId(user)) : InstanceDirectory.NONE;
        final boolean isSeated = instance != InstanceDirectory.NONE;
        userEntered.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .connectionId(users.connectionId(user))
            .userId(users.id(user))
            .requestSeq(users.requestSeq(user))
            .eventSeq(users.eventSeq(user))
            .instanceId(isSeated ? users.instanceId(user) : 0)
            .gameNodeId(isSeated ? instances.nodeId(instance) : 0)
            .attachment(users.attachment(user))
            .seat((short)(isSeated ? users.seat(user) : 0))
            .seatsMax((short)(isSeated ? instances.seatsMax(instance) : 0))
            .resumed(isResumed ? BooleanType.TRUE : BooleanType.FALSE)
            .clusterId(settings.clusterId())
            .keyGeneration(users.table().slab().get(user, UserFields.KEY_GENERATION))
            .ticketEpoch(users.table().slab().get(user, UserFields.TICKET_EPOCH))
            .ratingKey(UserFields.ratingKey(users, user))
            .clientTag(UserFields.clientTag(users, user))
            .accountId(users.accountId(user))
            .keyEpoch(users.keyEpoch(user))
            .keepsTicket(isSeated && directories.keepsTicket(user) ? BooleanType.TRUE : BooleanType.FALSE)
            .matchId(users.isPending(user) && !users.isSpectator(user) ?
                instances.matchId(instances.byId(users.instanceId(user))) : 0);
        putType(UserEnteredEncoder.gameTypeEncodingOffset(), isSeated ? instances.type(instance) : 0);
        sendToSession(user, HEADER_BYTES + userEntered.encodedLength());
    }

    public void userRefused(final Node session, final long connectionId, final RefusalCode code)
    {
        userRefused(session, connectionId, code, CauseText.NONE);
    }

    /** Refuses a login or a resume, with a text for the player. */
    public void userRefused(
        final Node session, final long connectionId, final RefusalCode code, final DirectBuffer text)
    {
        userRefused.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .connectionId(connectionId)
            .code(code)
            .putText(text, 0, text.capacity());
        outboxes.send(session, HEADER_BYTES + userRefused.encodedLength());
        refusals.count(code);
    }

    /** Closes the connection of a user that is attached. */
    public void userDisconnected(final int user, final RefusalCode code)
    {
        userRefused(nodes.byId(users.nodeId(user)), users.connectionId(user), code);
    }

    /** Sends UserMoved to the connection that the user leaves. */
    public void userMoved(final int user)
    {
        userMoved.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .connectionId(users.connectionId(user))
            .userId(users.id(user));
        sendToSession(user, HEADER_BYTES + userMoved.encodedLength());
    }

    public void userLeft(final Node session, final long connectionId, final long userId)
    {
        userLeft(session, connectionId, userId, RefusalCode.LOGGED_OUT, CauseText.NONE);
    }

    /** Closes the connection of an attached user that is about to be removed, after the last outputs of its seat. */
    public void userRemoved(final int user, final RefusalCode code, final DirectBuffer text)
    {
        userLeft(nodes.byId(users.nodeId(user)), users.connectionId(user), users.id(user), code, text);
        refusals.count(code);
    }

    private void userLeft(
        final Node session, final long connectionId, final long userId, final RefusalCode code, final DirectBuffer text)
    {
        userLeft.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .connectionId(connectionId)
            .userId(userId)
            .code(code)
            .putText(text, 0, text.capacity());
        outboxes.send(session, HEADER_BYTES + userLeft.encodedLength());
    }

    /** Replies to the request that waits for its game. */
    public void userSeated(final int user)
    {
        final long requestSeq = replies.seatRequestSeq(user);
        final long eventSeq = users.nextEventSeq(user);
        replies.setSeatRequest(user, 0);
        sendToSession(user, encodeSeated(user, requestSeq, eventSeq));
        playerMessages.seatGranted(user, requestSeq, eventSeq, directories.keepsTicket(user));
    }

    /** Replies to the user's request to leave. */
    public void userLeftSeat(final int user, final long instanceId)
    {
        closeSeat(user, users.requestSeq(user), instanceId, SeatReason.LEFT, CauseText.NONE);
    }

    /** Notifies the user of a seat that was lost without a request. */
    public void userLostSeat(final int user, final long instanceId, final SeatReason reason, final DirectBuffer text)
    {
        closeSeat(user, 0, instanceId, reason, text);
    }

    /**
     * Notifies a user whose transfer has ended without a seat. A client that is away still believes in the seat that it
     * has left, so the mailbox must keep the message about that seat too.
     */
    public void userLostTransfer(final int user, final long instanceId, final SeatReason reason)
    {
        if (!settings.level().has(Capability.GROUP_TRAVEL))
        {
            userLostSeat(user, instanceId, reason, CauseText.NONE);
            return;
        }

        final long eventSeq = users.nextEventSeq(user);
        sendToSession(user, encodeUnseated(user, 0, eventSeq, instanceId, reason));
        playerMessages.transferLost(user, eventSeq, instanceId, reason);
    }

    private void closeSeat(
        final int user, final long requestSeq, final long instanceId, final SeatReason reason, final DirectBuffer text)
    {
        final long eventSeq = users.nextEventSeq(user);
        sendToSession(user, encodeUnseated(user, requestSeq, eventSeq, instanceId, reason));
        playerMessages.seatClosed(user, requestSeq, eventSeq, instanceId, reason, text);
    }

    /** Refuses the request that waits for its game. */
    public void seatRefused(final int user, final RefusalCode code, final DirectBuffer text)
    {
        playerMessages.refused(user, replies.seatRequestSeq(user), code, text);
        replies.setSeatRequest(user, 0);
        refusals.count(code);
    }

    /** Refuses a request that is not the user's next one. The refusal is sent once and not stored. */
    public void userRequestRefused(
        final Node session, final long userId, final long requestSeq, final RefusalCode code)
    {
        playerMessages.refusedOnce(session, userId, requestSeq, code);
        refusals.count(code);
    }

    /**
     * Sends the messages that the player has not received, in their original order.
     *
     * @param receivedSeq the last message that the player has received; 0 or less means none.
     */
    public void resendSince(final int user, final long receivedSeq)
    {
        mailboxes.acknowledge(user, receivedSeq);
        mailboxes.sendAll(user);
    }

    private int encodeSeated(final int user, final long requestSeq, final long eventSeq)
    {
        final int instance = instances.byId(users.instanceId(user));
        userSeated.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .userId(users.id(user))
            .requestSeq(requestSeq)
            .eventSeq(eventSeq)
            .instanceId(users.instanceId(user))
            .gameNodeId(instances.nodeId(instance))
            .seat((short)users.seat(user))
            .keepsTicket(directories.keepsTicket(user) ? BooleanType.TRUE : BooleanType.FALSE)
            .seatsMax((short)instances.seatsMax(instance));
        putType(UserSeatedEncoder.gameTypeEncodingOffset(), instances.type(instance));
        return HEADER_BYTES + userSeated.encodedLength();
    }

    private int encodeUnseated(
        final int user, final long requestSeq, final long eventSeq, final long instanceId, final SeatReason reason)
    {
        userUnseated.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .userId(users.id(user))
            .requestSeq(requestSeq)
            .eventSeq(eventSeq)
            .instanceId(instanceId)
            .reason(reason);
        return HEADER_BYTES + userUnseated.encodedLength();
    }

    private void putType(final int encodingOffset, final int type)
    {
        GameTypes.put(
            outboxes.scratch(), HEADER_BYTES + encodingOffset, gameTypes.head(type), gameTypes.tail(type));
    }

    private void sendToSession(final int user, final int length)
    {
        outboxes.send(nodes.byId(users.nodeId(user)), length);
    }
}
