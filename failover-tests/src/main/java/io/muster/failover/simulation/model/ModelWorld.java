package io.muster.failover.simulation.model;

import io.muster.codecs.OfferStoreDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RevokeAccountDecoder;
import io.muster.codecs.UserEnterDecoder;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The part of accounts and the store that changes users and nodes. The slot table and the collections are foreign
 * messages.
 */
final class ModelWorld
{
    private static final long REVOKED_MS = 600_000;

    private final Map<Long, Revocation> revocations = new TreeMap<>();
    private final MasterModel model;
    private final ModelNodes nodes;
    private final ModelUsers users;
    private long storeId;
    private long accountsId;

    private record Revocation(int keyEpoch, RefusalCode code, long untilMs)
    {
    }

    ModelWorld(final MasterModel model, final ModelNodes nodes, final ModelUsers users)
    {
        this.model = model;
        this.nodes = nodes;
        this.users = users;
    }

    void tick()
    {
        revocations.values().removeIf((revocation) -> revocation.untilMs <= model.nowMs);
    }

    void on(final ModelNode from, final OfferStoreDecoder offer)
    {
        final List<ModelNode> others = model.nodes.values().stream().filter((it) -> it != from && it.hasStore).toList();
        final boolean isOtherStore = storeId != 0 && offer.storeId() != storeId;
        final boolean isOtherAccounts = accountsId != 0 && offer.accountsId() != 0 && offer.accountsId() != accountsId;
        if (isOtherStore ? offer.replacedStoreId() == storeId :
            isOtherAccounts && offer.replacedStoreId() == accountsId)
        {
            others.forEach((other) -> nodes.declareDown(other, RefusalCode.STORE_FOREIGN));
            accountsId = 0;
        }
        else if (isOtherStore || isOtherAccounts ||
            others.stream().anyMatch((other) -> other.locationId != offer.locationId()))
        {
            nodes.declareDown(from, RefusalCode.STORE_FOREIGN);
            return;
        }
        storeId = offer.storeId();
        accountsId = accountsId == 0 ? offer.accountsId() : accountsId;
        from.hasStore = true;
        from.locationId = offer.locationId();
    }

    void on(final ModelNode from, final UserEnterDecoder command)
    {
        final Revocation revocation = revocations.get(command.accountId());
        ModelUser user = userOf(command.accountId());
        if (revocation != null && command.keyEpoch() < revocation.keyEpoch)
        {
            users.refuse(from, command.connectionId(), revocation.code);
            return;
        }
        if (user == null && users.refuseWithoutPlace(from, command.connectionId(), command.places()))
        {
            return;
        }
        if (user != null && user.keyEpoch < command.keyEpoch())
        {
            users.kick(user, RefusalCode.ACCOUNT_LOGGED_OUT);
            user = null;
        }
        if (user != null)
        {
            users.enterProven(from, user, command);
        }
        else
        {
            open(from, command);
        }
    }

    private void open(final ModelNode from, final UserEnterDecoder command)
    {
        final String name = command.name();
        if (model.usersByName.containsKey(name))
        {
            users.kick(model.usersByName.get(name), RefusalCode.NAME_TAKEN);
        }
        if (!users.enterNamed(from, command.connectionId(), 0, 0, 0, name))
        {
            return;
        }
        final ModelUser user = model.usersByName.get(name);
        user.accountId = command.accountId();
        user.keyGeneration = command.keyGeneration();
        user.keyEpoch = command.keyEpoch();
        users.inheritRates(user, user.accountId);
    }

    void on(final RevokeAccountDecoder command)
    {
        final RefusalCode code = command.code() == RefusalCode.NONE ? RefusalCode.ACCOUNT_LOGGED_OUT : command.code();
        revocations.merge(command.accountId(), new Revocation(command.keyEpoch(), code, model.nowMs + REVOKED_MS),
            (known, later) -> known.keyEpoch >= later.keyEpoch ? known : later);
        final ModelUser user = userOf(command.accountId());
        if (user != null && user.keyEpoch < command.keyEpoch())
        {
            users.kick(user, code);
        }
    }

    private ModelUser userOf(final long accountId)
    {
        return model.users.values().stream().filter((user) -> user.accountId == accountId).findFirst().orElse(null);
    }
}
