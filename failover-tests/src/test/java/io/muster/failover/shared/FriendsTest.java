package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.friend.FriendListener;
import io.muster.client.friend.Presence;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.PresenceState;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Friends, blocks and presence from the SDK to the databases and the operator. */
@OnSharedCluster
class FriendsTest implements FriendListener
{
    private final List<Long> requests = new ArrayList<>();
    private final Operator operator;
    private final TestCluster players;

    FriendsTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Override
    public void onRequest(final long accountId)
    {
        requests.add(accountId);
    }

    @Test
    void shouldShowFriendsEachOtherUntilABlockOrADeletion()
    {
        final Player fay = login("Fay");
        final Player gus = login("Gus");
        final long fayId = fay.account().id();
        final long gusId = gus.account().id();
        gus.friends().listen(this);

        assertEquals(List.of(gusId), resultOf(fay.friends().request(gusId)).outgoing());
        players.await(() -> requests.equals(List.of(fayId)));
        assertEquals(List.of(fayId), resultOf(gus.friends().accept(fayId)).friends());
        assertEquals(List.of(gusId), resultOf(fay.friends().list()).friends());
        assertEquals(PresenceState.ONLINE, fay.friends().presenceOf(gusId).state());
        assertTrue(operator.runRemote("account friends Fay").matches("(?s).*" + gusId + " +friend.*"));

        gus.rooms().create("arena", InstanceOptions.DEFAULT);
        players.await(() -> fay.friends().presenceOf(gusId).isJoinable() && gus.instanceId() != 0);
        assertEquals(new Presence(PresenceState.IN_GAME, "arena", gus.instanceId()), fay.friends().presenceOf(gusId));
        gus.friends().setStatus(PresenceState.INVISIBLE);
        players.await(() -> fay.friends().presenceOf(gusId).equals(Presence.OFFLINE));

        assertEquals(List.of(gusId), resultOf(fay.friends().block(gusId)).blocked());
        assertEquals(List.of(), resultOf(gus.friends().request(fayId)).outgoing());
        players.await(() -> operator.run("find blocks").contains(Long.toString(gusId)));

        resultOf(fay.friends().unblock(gusId));
        resultOf(fay.friends().request(gusId));
        assertTrue(operator.runRemote("account export Gus --reason asked").contains("incoming"));
        operator.runRemote("account delete Gus --confirm " + gusId);
        assertEquals(List.of(), resultOf(fay.friends().list()).outgoing());
    }

    private Player login(final String name)
    {
        return players.login(name, Credential.device(Credential.newDeviceSecret())).player();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
