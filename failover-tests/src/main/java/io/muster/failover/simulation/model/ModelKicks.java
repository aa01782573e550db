package io.muster.failover.simulation.model;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.UserEnterDecoder;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The kicks in the model. No run is long enough for the master to forget a kick. */
final class ModelKicks
{
    private final Map<Long, Kick> byUser = new HashMap<>();
    /** The kicks that were never sent, by the account, or by the client and the name. */
    private final Map<List<Object>, Kick> unsent = new HashMap<>();
    private final MasterModel model;
    private final ModelUsers users;

    private record Kick(long userId, List<Object> login, int textBytes)
    {
    }

    ModelKicks(final MasterModel model, final ModelUsers users)
    {
        this.model = model;
        this.users = users;
    }

    void kick(final ModelUser user, final int textBytes)
    {
        final Kick kick = new Kick(
            user.id, user.accountId != 0 ? List.of(user.accountId) : List.of(user.clientId, user.name), textBytes);
        byUser.put(user.id, kick);
        if (user.isAttached())
        {
            users.sendLeft(user.session, user, user.connectionId, textBytes);
        }
        else
        {
            unsent.putIfAbsent(kick.login, kick);
        }
        users.remove(user);
    }

    /** Refuses the resume or login of a kicked player. @return false if the command is to be applied as usual. */
    boolean refuse(final ModelNode from, final UserEnterDecoder command)
    {
        final Kick kick = command.userId() != 0 ? byUser.get(command.userId()) : unsent.get(
            command.accountId() > 0 ? List.of(command.accountId()) : List.of(command.clientId(), command.name()));
        command.sbeRewind();
        if (kick != null)
        {
            unsent.remove(kick.login, kick);
            users.refuse(from, command.connectionId(), RefusalCode.KICKED, kick.textBytes);
        }
        return kick != null;
    }
}
