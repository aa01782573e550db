package io.muster.master.engine.match;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ReportResultDecoder;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.GameTypeDirectory;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.Node;
import io.muster.master.engine.directory.RoomDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.index.GroupIndex;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.stream.ResultEvents;

/** Finds the players and ranks of a result for the event stream. */
final class StreamedResults
{
    private final ReportedRanks ranks;
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final RoomDirectory rooms;
    private final GameTypeDirectory gameTypes;
    private final ResultEvents events;
    private final QueueDirectory queues;

    StreamedResults(final Directories directories, final ResultEvents events, final QueueDirectory queues)
    {
        ranks = new ReportedRanks(directories);
        users = directories.users();
        instances = directories.instances();
        rooms = directories.rooms();
        gameTypes = directories.gameTypes();
        this.events = events;
        this.queues = queues;
    }

    /** Adds the result of a match, with the players that are rated. A leaver of the best side gets the last rank. */
    void addMatch(
        final long queue, final long resultId, final ReportResultDecoder command, final Slab rosters,
        final GroupIndex byInstance)
    {
        if (!events.isOn())
        {
            return;
        }

        ranks.read(command.sbeRewind());
        int best = Integer.MAX_VALUE;
        int last = 0;
        for (int row = byInstance.first(command.instanceId()); row != Slab.NONE; row = byInstance.next(row))
        {
            best = ranks.of(rosters, row) == 0 ? best : Math.min(best, ranks.of(rosters, row));
            last = Math.max(last, ranks.of(rosters, row));
        }
        for (int row = byInstance.first(command.instanceId()); row != Slab.NONE; row = byInstance.next(row))
        {
            events.addPlayer(rosters.get(row, RosterFields.USER), RosterFields.accountId(rosters, row),
                (int)rosters.get(row, RosterFields.SEAT), (int)rosters.get(row, RosterFields.TEAM),
                ranks.of(rosters, row) == best && ranks.hasLeftSide(rosters, byInstance, row) ?
                Math.max(last, best + 1) : ranks.of(rosters, row));
        }

        events.append(instances.byId(command.instanceId()), queue, resultId, false);
    }

    /** Adds the result of a room. Without a roster, a player that has left is known only if the game names it. */
    void addRoom(final Node from, final ReportResultDecoder command)
    {
        final long instanceId = command.instanceId();
        final int instance = instances.byId(instanceId);
        if (!events.isOn() || instance == InstanceDirectory.NONE || instances.nodeId(instance) != from.nodeId())
        {
            return;
        }

        ranks.read(command);
        for (int user = users.firstIn(instanceId); user != UserDirectory.NONE; user = users.nextIn(user))
        {
            if (isPlaying(user, instanceId))
            {
                events.addPlayer(users.id(user), users.accountId(user), users.seat(user), ResultEvents.UNKNOWN,
                    ranks.of(users.id(user), users.seat(user)));
            }
        }

        for (int i = 0; i < ranks.namedCount(); i++)
        {
            addIfGone(ranks.namedUserId(i), instanceId);
        }

        // Players could win such a room from themselves, again and again.
        final int type = instances.type(instance);
        events.append(instance, 0, 0, rooms.isOfPlayer(instance) && command.invitesRooms() != BooleanType.TRUE &&
            queues.hasGame(gameTypes.head(type), gameTypes.tail(type)));
    }

    private void addIfGone(final long userId, final long instanceId)
    {
        final int user = users.byId(userId);
        if (user == UserDirectory.NONE || !isPlaying(user, instanceId))
        {
            events.addPlayer(userId, user == UserDirectory.NONE ? 0 : users.accountId(user), ResultEvents.UNKNOWN,
                ResultEvents.UNKNOWN, ranks.of(userId, RosterFields.NO_SEAT));
        }
    }

    private boolean isPlaying(final int user, final long instanceId)
    {
        return users.instanceId(user) == instanceId && users.isSeated(user) && !users.isSpectator(user);
    }
}
