package io.muster.client.fake;

import io.muster.codecs.AnnounceTypesDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CheckInDecoder;
import io.muster.codecs.CreatePartyDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.DescribeUserDecoder;
import io.muster.codecs.EventAckDecoder;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.FindRoomsDecoder;
import io.muster.codecs.InputDecoder;
import io.muster.codecs.JoinDecoder;
import io.muster.codecs.JoinRoomDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.LeaveDecoder;
import io.muster.codecs.LoginAccountDecoder;
import io.muster.codecs.LoginDecoder;
import io.muster.codecs.LogoutDecoder;
import io.muster.codecs.MarkChatReadDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.OutputAckDecoder;
import io.muster.codecs.PlayerHeartbeatDecoder;
import io.muster.codecs.ReadVersionFileDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ResumeDecoder;
import io.muster.codecs.SeatReason;
import io.muster.codecs.SetStatusDecoder;
import io.muster.codecs.SubmitTicketDecoder;
import io.muster.codecs.TravelDecoder;
import io.muster.codecs.UnwatchRoomsDecoder;
import io.muster.codecs.WatchRoomsDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The fake master and game node behind the fake session nodes, with errors that a test can enable. */
public final class FakeServers implements AutoCloseable
{
    /** Sends every event twice. */
    public boolean duplicateEvents;

    /** Acknowledges the next input without passing it to the game. */
    public boolean loseInput;

    /** Passes the next input to the game twice. */
    public boolean duplicateInput;

    /** Sends seat 1 a different result at the end of a game. */
    public boolean showDifferentResults;

    /** Refuses the next key as expired. */
    public boolean expireKey;

    /** The version of the schema in Welcome and Attached, as an earlier release would send it. */
    public int version = MessageHeaderEncoder.SCHEMA_VERSION;

    /** Codes with which the master refuses the next requests for a room. */
    public final Deque<RefusalCode> roomRefusals = new ArrayDeque<>();

    /** Refuses the next resume with this code, unless it is null. */
    public RefusalCode resumeRefusal;

    /** A copy of the last frame of each template. */
    public final Map<Integer, UnsafeBuffer> lastFrames = new HashMap<>();

    /** Duration of each tick of an arena. */
    public long arenaTickNs = TimeUnit.MILLISECONDS.toNanos(50);

    /** Users by clientId, in the order of their logins. */
    public final Map<Long, FakeUser> users = new LinkedHashMap<>();

    /** Session nodes. */
    public final List<FakeSessionNode> nodes = new ArrayList<>();

    /** World nodes. */
    public final FakeWorld world;

    boolean isSilent;
    private final FakeReplies replies = new FakeReplies(this);
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Map<Long, FakeInstance> instances = new LinkedHashMap<>();
    private final UnsafeBuffer payload = new UnsafeBuffer(new byte[4096]);
    private long lastId = 100;

    /** Starts the given number of session nodes. */
    public FakeServers(final int nodeCount)
    {
        world = new FakeWorld(this, replies);
        for (int nodeId = 1; nodeId <= nodeCount; nodeId++)
        {
            nodes.add(new FakeSessionNode(nodeId, this));
        }
    }

    /** Returns the first user. */
    public FakeUser user()
    {
        return users.values().iterator().next();
    }

    /** Handles the messages of players, and runs the games. */
    public void poll(final long nowNs)
    {
        try
        {
            for (final FakeSessionNode node : nodes)
            {
                node.poll();
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        for (final FakeInstance instance : List.copyOf(instances.values()))
        {
            instance.tick(nowNs, this);
            if (instance.isOver() && haveAllSeenTheEnd(instance))
            {
                end(instance, SeatReason.INSTANCE_ENDED);
            }
        }
    }

    /** Ends an instance, and closes all of its seats. */
    public void end(final FakeInstance instance, final SeatReason reason)
    {
        instances.remove(instance.instanceId);
        for (final FakeUser user : instance.users)
        {
            if (user != null)
            {
                user.instance = null;
                replies.seatClosed(user, 0, instance.instanceId, reason);
            }
        }
    }

    /** Lets the match of a seated user fail on the way. The user returns to its seat, and keeps its ticket. */
    public void failMatch(final FakeUser user, final RefusalCode code)
    {
        replies.matchFailed(user, code);
    }

    /** Ends the first ticket of a user. */
    public void endTicket(final FakeUser user, final RefusalCode code)
    {
        replies.ticketEnded(user, code);
    }

    /** Closes a user's connection with a reason. */
    public void close(final FakeUser user, final RefusalCode code)
    {
        replies.closing(user.connection, code);
        user.connection.close();
    }

    /** Removes a user's seat without notifying the player. */
    public void takeSeat(final FakeUser user)
    {
        user.instance.users[user.seat] = null;
        user.instance = null;
    }

    @Override
    public void close()
    {
        nodes.forEach(FakeSessionNode::close);
    }

    void onFrame(final FakeConnection connection, final int templateId, final DirectBuffer frame)
    {
        final byte[] copy = new byte[frame.capacity()];
        frame.getBytes(0, copy);
        lastFrames.put(templateId, new UnsafeBuffer(copy));
        switch (templateId)
        {
            case JoinRoomDecoder.TEMPLATE_ID, FindRoomsDecoder.TEMPLATE_ID, WatchRoomsDecoder.TEMPLATE_ID,
                UnwatchRoomsDecoder.TEMPLATE_ID, AnnounceTypesDecoder.TEMPLATE_ID, ReadVersionFileDecoder.TEMPLATE_ID,
                CreatePartyDecoder.TEMPLATE_ID, MarkChatReadDecoder.TEMPLATE_ID, SetStatusDecoder.TEMPLATE_ID ->
            {
                // The test replies.
            }
            case CreateRoomDecoder.TEMPLATE_ID ->
            {
                final CreateRoomDecoder room = new CreateRoomDecoder().wrapAndApplyHeader(frame, 0, header);
                if (room.joinsExisting() == BooleanType.TRUE)
                {
                    joinOrCreate(connection.user, room.requestSeq(), room.gameType());
                }
                else
                {
                    create(connection.user, room);
                }
            }
            case TravelDecoder.TEMPLATE_ID ->
            {
                final TravelDecoder travel = new TravelDecoder().wrapAndApplyHeader(frame, 0, header);
                joinOrCreate(connection.user, travel.requestSeq(), Keyword.text(travel.area()));
            }
            case CheckInDecoder.TEMPLATE_ID -> replies.sessionNodes(connection);
            case LoginDecoder.TEMPLATE_ID ->
                login(connection, new LoginDecoder().wrapAndApplyHeader(frame, 0, header));
            case ResumeDecoder.TEMPLATE_ID ->
                resume(connection, new ResumeDecoder().wrapAndApplyHeader(frame, 0, header));
            case LogoutDecoder.TEMPLATE_ID -> logout(connection);
            case PlayerHeartbeatDecoder.TEMPLATE_ID -> replies.heartbeat(
                connection, new PlayerHeartbeatDecoder().wrapAndApplyHeader(frame, 0, header).clientNs());
            case JoinDecoder.TEMPLATE_ID ->
                join(connection.user, new JoinDecoder().wrapAndApplyHeader(frame, 0, header));
            case LeaveDecoder.TEMPLATE_ID ->
                leave(connection.user, new LeaveDecoder().wrapAndApplyHeader(frame, 0, header));
            case FindDecoder.TEMPLATE_ID ->
                find(connection, new FindDecoder().wrapAndApplyHeader(frame, 0, header));
            case DescribeUserDecoder.TEMPLATE_ID -> replies.described(
                connection, new DescribeUserDecoder().wrapAndApplyHeader(frame, 0, header).queryId());
            case InputDecoder.TEMPLATE_ID ->
                input(connection.user, new InputDecoder().wrapAndApplyHeader(frame, 0, header));
            case OutputAckDecoder.TEMPLATE_ID ->
                acked(connection.user, new OutputAckDecoder().wrapAndApplyHeader(frame, 0, header).outputSeq());
            case EventAckDecoder.TEMPLATE_ID ->
                connection.user.onAck(new EventAckDecoder().wrapAndApplyHeader(frame, 0, header).eventSeq());
            case LoginAccountDecoder.TEMPLATE_ID -> world.onLogin(connection, frame);
            case SubmitTicketDecoder.TEMPLATE_ID ->
            {
                // A ticket waits until the test ends it.
            }
            default -> world.onCall(connection, templateId, frame);
        }
    }

    void refuseUnavailable(final FakeConnection connection, final int templateId, final DirectBuffer frame)
    {
        header.wrap(frame, 0);
        final boolean isRequest = templateId == CreateRoomDecoder.TEMPLATE_ID ||
            templateId == JoinDecoder.TEMPLATE_ID || templateId == LeaveDecoder.TEMPLATE_ID;
        final long seq = isRequest ? frame.getLong(MessageHeaderDecoder.ENCODED_LENGTH) : 0;
        replies.refused(connection, seq, 0, RefusalCode.MASTER_UNAVAILABLE);
    }

    void showAll(final FakeInstance instance)
    {
        for (int seat = 0; seat < instance.users.length; seat++)
        {
            final FakeUser user = instance.users[seat];
            if (user != null)
            {
                replies.output(user, payload, instance.show(seat, this, payload));
            }
        }
    }

    private void login(final FakeConnection connection, final LoginDecoder message)
    {
        final boolean isKnown = users.containsKey(message.clientId());
        final FakeUser user = users.computeIfAbsent(message.clientId(), (id) -> new FakeUser(++lastId, id));
        if ("taken".equals(message.name()))
        {
            users.remove(message.clientId());
            replies.refused(connection, 0, 0, RefusalCode.NAME_TAKEN);
        }
        else
        {
            replies.welcome(connection, user, isKnown, 0);
        }
    }

    private void resume(final FakeConnection connection, final ResumeDecoder message)
    {
        final UnsafeBuffer key = new UnsafeBuffer(0, 0);
        final long eventSeq = message.eventSeq();
        message.wrapKey(key);
        final FakeUser user = users.get(key.getLong(0));
        if (expireKey)
        {
            expireKey = false;
            replies.refused(connection, 0, 0, RefusalCode.KEY_EXPIRED);
        }
        else if (resumeRefusal != null)
        {
            replies.refused(connection, 0, 0, resumeRefusal);
            resumeRefusal = null;
        }
        else if (user == null)
        {
            replies.refused(connection, 0, 0, RefusalCode.USER_UNKNOWN);
        }
        else
        {
            replies.welcome(connection, user, true, eventSeq);
        }
    }

    private void logout(final FakeConnection connection)
    {
        final FakeUser user = connection.user;
        users.remove(user.clientId);
        if (user.instance != null)
        {
            vacate(user);
        }
        replies.closing(connection, RefusalCode.LOGGED_OUT);
        connection.close();
    }

    private void create(final FakeUser user, final CreateRoomDecoder message)
    {
        if (isNew(user, message.requestSeq()))
        {
            takeSeatIn(user, message.requestSeq(), start(message.gameType()));
        }
    }

    private void joinOrCreate(final FakeUser user, final long requestSeq, final String gameType)
    {
        if (!isNew(user, requestSeq))
        {
            return;
        }
        if (roomRefusals.isEmpty())
        {
            takeSeatIn(user, requestSeq, open(gameType).findFirst().orElseGet(() -> start(gameType)));
        }
        else
        {
            replies.requestRefused(user, requestSeq, roomRefusals.remove());
        }
    }

    private FakeInstance start(final String gameType)
    {
        final long id = ++lastId;
        instances.put(id, "arena".equals(gameType) ? new FakeArena(id) : new FakeConnectFour(id));
        return instances.get(id);
    }

    private Stream<FakeInstance> open(final String gameType)
    {
        return instances.values().stream()
            .filter((it) -> it.gameType.equals(gameType) && it.freeSeat() >= 0 && it.mayJoin());
    }

    private void join(final FakeUser user, final JoinDecoder message)
    {
        final FakeInstance instance = instances.get(message.instanceId());
        if (isNew(user, message.requestSeq()))
        {
            if (instance == null || instance.freeSeat() < 0 || !instance.mayJoin())
            {
                replies.requestRefused(user, message.requestSeq(), RefusalCode.INSTANCE_FULL);
            }
            else
            {
                takeSeatIn(user, message.requestSeq(), instance);
            }
        }
    }

    private void leave(final FakeUser user, final LeaveDecoder message)
    {
        if (isNew(user, message.requestSeq()))
        {
            if (user.instance == null || user.instance.instanceId != message.instanceId())
            {
                replies.requestRefused(user, message.requestSeq(), RefusalCode.NOT_SEATED);
            }
            else
            {
                vacate(user);
                replies.seatClosed(user, message.requestSeq(), message.instanceId(), SeatReason.LEFT);
            }
        }
    }

    private void find(final FakeConnection connection, final FindDecoder message)
    {
        final String gameType = message.gameType();
        final List<FakeInstance> found = open(gameType).limit(message.instancesMax()).toList();
        replies.found(connection, message.queryId(), found);
    }

    private void input(final FakeUser user, final InputDecoder message)
    {
        final boolean isHere =
            user != null && user.instance != null && user.instance.instanceId == message.instanceId();
        if (!isHere || message.inputSeq() <= user.inputSeq)
        {
            return;
        }
        acked(user, message.ackedOutputSeq());
        if (message.inputSeq() != user.inputSeq + 1)
        {
            replies.attached(user);
            return;
        }
        user.inputSeq++;
        give(user, message);
    }

    private void give(final FakeUser user, final InputDecoder message)
    {
        final UnsafeBuffer bytes = new UnsafeBuffer(new byte[message.payloadLength()]);
        message.getPayload(bytes, 0, bytes.capacity());
        for (int i = loseInput ? 1 : duplicateInput ? -1 : 0; i < 1; i++)
        {
            user.inputsGiven.add(user.inputSeq);
            user.instance.input(user.seat, bytes, bytes.capacity(), this);
        }
        if (loseInput)
        {
            showAll(user.instance);
        }
        loseInput = false;
        duplicateInput = false;
    }

    private void acked(final FakeUser user, final long outputSeq)
    {
        while (user.ackedOutputSeq < outputSeq && !user.outputs.isEmpty())
        {
            user.outputs.remove(0);
            user.ackedOutputSeq++;
        }
    }

    private boolean isNew(final FakeUser user, final long requestSeq)
    {
        if (requestSeq <= user.requestSeq)
        {
            return false;
        }
        user.requestSeq = requestSeq;
        user.applied.add(requestSeq);
        return true;
    }

    private void takeSeatIn(final FakeUser user, final long requestSeq, final FakeInstance instance)
    {
        final int seat = instance.freeSeat();
        instance.users[seat] = user;
        user.takeSeatIn(instance, seat);
        replies.seatGranted(user, requestSeq);
        replies.attached(user);
        instance.joined(seat, this);
    }

    private void vacate(final FakeUser user)
    {
        final FakeInstance instance = user.instance;
        instance.users[user.seat] = null;
        user.instance = null;
        instance.left(user.seat, this);
        if (instance.taken() == 0)
        {
            instances.remove(instance.instanceId);
        }
    }

    private static boolean haveAllSeenTheEnd(final FakeInstance instance)
    {
        for (final FakeUser user : instance.users)
        {
            if (user != null && !user.outputs.isEmpty())
            {
                return false;
            }
        }
        return true;
    }
}
