package io.muster.master.engine.area;

import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.directory.Directories;
import io.muster.master.engine.directory.InstanceDirectory;
import io.muster.master.engine.directory.UserDirectory;
import io.muster.master.engine.party.Parties;
import io.muster.master.engine.seat.Companions;
import io.muster.master.engine.seat.SeatRequests;

/** Chooses the instance for a user or a group that names an area or an instance. */
final class Targets
{
    private final Companions travelling = new Companions();
    private final UserDirectory users;
    private final InstanceDirectory instances;
    private final Layers layers;
    private final Mates mates;
    private final SeatRequests requests;
    private final Parties parties;
    private int chosen;

    Targets(
        final Directories directories, final Layers layers, final Transfers transfers, final AreaNeighbours neighbours)
    {
        users = directories.users();
        instances = directories.instances();
        this.layers = layers;
        requests = neighbours.requests();
        parties = neighbours.parties();
        mates = new Mates(parties, transfers);
    }

    /**
     * A layer may open here, so after NONE the caller must reserve seats in the {@link #chosen} instance.
     *
     * @param area         a keyword, or 0 for the instance.
     * @param isOwnRequest true if the player has asked, and false if its game has.
     */
    RefusalCode choose(
        final int user, final Companions group, final long area, final long instanceId, final boolean isOwnRequest)
    {
        if (area != Keyword.NONE)
        {
            final RefusalCode refusal = layers.choose(user, group, area, mates.of(user, isOwnRequest));
            chosen = layers.chosen();
            return refusal;
        }

        chosen = instances.byId(instanceId);
        travelling.copyOutside(group, users, instanceId);
        return instanceId != 0 && instanceId == users.instanceId(user) ? RefusalCode.ALREADY_THERE :
            requests.refusalOfTravel(user, travelling, instanceId, !isOwnRequest);
    }

    /** Returns the instance that {@link #choose} has found. */
    int chosen()
    {
        return chosen;
    }

    /**
     * Returns the instance to which a member follows its party: that of the leader, or else that of the oldest member
     * that plays elsewhere. Nobody leaves the leader's side for another layer. Returns 0 if nobody plays.
     */
    long instanceOfParty(final int user)
    {
        final long presentId = users.instanceId(user);
        final int leader = parties.leaderOf(user);
        final long leaderInstanceId = instanceOfPlayer(leader);
        if (leaderInstanceId != 0 && leaderInstanceId != presentId)
        {
            return leaderInstanceId;
        }

        long foundId = 0;
        mates.of(user, true);
        for (int i = 0; i < mates.count(); i++)
        {
            final long id = instanceOfPlayer(mates.user(i));
            final boolean isWithLeader = leader != user && leaderInstanceId != 0;
            if (id != 0 && id != presentId && !(isWithLeader && layers.areaOf(id) != Keyword.NONE))
            {
                return id;
            }
            foundId = id == presentId ? id : foundId;
        }
        return foundId;
    }

    private long instanceOfPlayer(final int user)
    {
        return users.isSeated(user) && !users.isSpectator(user) ? users.instanceId(user) : 0;
    }
}
