package io.muster.master.engine.standby;

import io.muster.codecs.AnnounceStopEncoder;
import io.muster.codecs.AssignStandbyEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CommandsCountedEncoder;
import io.muster.codecs.DropInstanceEncoder;
import io.muster.codecs.KeepSeatsEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.SeatsMovedEncoder;
import io.muster.codecs.StartStandbyEncoder;
import io.muster.codecs.TakeOverEncoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.NodeDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.event.OutboxWriter;

/** Sends the events about standbys. Those that end a role are sent even to a node whose outbox is full. */
final class StandbyEvents
{
    /** Users in one event. */
    private static final int USERS_MAX = 100;

    private final AssignStandbyEncoder assignStandby = new AssignStandbyEncoder();
    private final StartStandbyEncoder startStandby = new StartStandbyEncoder();
    private final CommandsCountedEncoder commandsCounted = new CommandsCountedEncoder();
    private final KeepSeatsEncoder keepSeats = new KeepSeatsEncoder();
    private final TakeOverEncoder takeOver = new TakeOverEncoder();
    private final DropInstanceEncoder dropInstance = new DropInstanceEncoder();
    private final AnnounceStopEncoder announceStop = new AnnounceStopEncoder();
    private final SeatsMovedEncoder seatsMoved = new SeatsMovedEncoder();
    private final NodeDirectory nodes;
    private final UserDirectory users;
    private final OutboxWriter outboxes;

    StandbyEvents(final Directories directories, final OutboxWriter outboxes)
    {
        nodes = directories.nodes();
        users = directories.users();
        this.outboxes = outboxes;
    }

    void pair(final Node primary, final Node standby, final long instanceId, final long epoch)
    {
        outboxes.send(standby, startStandby.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).epoch(epoch).nodeId(primary.nodeId())
            .playEndpoint(primary.registration().playEndpoint()).limit());
        outboxes.send(primary, assignStandby.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).epoch(epoch).nodeId(standby.nodeId())
            .playEndpoint(standby.registration().playEndpoint()).limit());
    }

    void runAlone(final Node primary, final long instanceId)
    {
        outboxes.sendRequired(primary, assignStandby.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).epoch(0).nodeId(0).playEndpoint("").limit());
    }

    void commandsCounted(final Node standby, final long instanceId, final long count)
    {
        outboxes.send(standby, commandsCounted.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).count(count).limit());
    }

    void drop(final Node node, final long instanceId, final boolean isPrimary)
    {
        outboxes.sendRequired(node, dropInstance.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).isPrimary(flag(isPrimary)).limit());
    }

    void announceStop(final Node primary, final long instanceId)
    {
        outboxes.sendRequired(primary, announceStop.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).limit());
    }

    /** Makes a standby the primary, and sends the session nodes of its users there. */
    void takeOver(final Node standby, final long instanceId, final long commandCount)
    {
        for (int user = users.firstIn(instanceId); user != UserDirectory.NONE;)
        {
            user = keepSeats(standby, instanceId, user);
        }
        outboxes.sendRequired(standby, takeOver.wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).commandCount(commandCount).limit());
        for (Node node = nodes.first(); node != null; node = nodes.next(node))
        {
            for (int user = nextOn(node, users.firstIn(instanceId)); user != UserDirectory.NONE;)
            {
                user = seatsMoved(node, instanceId, standby.nodeId(), user);
            }
        }
    }

    /** Sends one event, and returns the first user that is not in it. */
    private int keepSeats(final Node standby, final long instanceId, final int first)
    {
        final KeepSeatsEncoder.UsersEncoder group = keepSeats
            .wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header()).instanceId(instanceId).usersCount(USERS_MAX);
        int user = first;
        for (int i = 0; i < USERS_MAX && user != UserDirectory.NONE; i++, user = users.nextIn(user))
        {
            group.next().userId(users.id(user)).isAttached(flag(!users.isDetached(user)));
        }
        group.resetCountToIndex();
        outboxes.sendRequired(standby, keepSeats.limit());
        return user;
    }

    /** Sends one event, and returns the first user of the session node that is not in it. */
    private int seatsMoved(final Node session, final long instanceId, final int gameNodeId, final int first)
    {
        final SeatsMovedEncoder.UsersEncoder group = seatsMoved
            .wrapAndApplyHeader(outboxes.scratch(), 0, outboxes.header())
            .instanceId(instanceId).gameNodeId(gameNodeId).usersCount(USERS_MAX);
        int user = first;
        for (int i = 0; i < USERS_MAX && user != UserDirectory.NONE; i++, user = nextOn(session, users.nextIn(user)))
        {
            group.next().userId(users.id(user));
        }
        group.resetCountToIndex();
        outboxes.send(session, seatsMoved.limit());
        return user;
    }

    /** Returns the first user of an instance, from a given user on, that is attached to a node. */
    private int nextOn(final Node node, final int from)
    {
        int user = node.kind() == NodeKind.SESSION ? from : UserDirectory.NONE;
        while (user != UserDirectory.NONE && users.nodeId(user) != node.nodeId())
        {
            user = users.nextIn(user);
        }
        return user;
    }

    private static BooleanType flag(final boolean isSet)
    {
        return isSet ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
