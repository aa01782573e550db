package io.muster.failover.shared;

import io.muster.client.PlayerState;
import io.muster.client.room.RoomAccess;
import io.muster.client.room.RoomQuery;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResumeEncoder;
import io.muster.operations.local.NodeSpec;
import io.muster.operations.local.ProcessKind;
import org.agrona.ExpandableArrayBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** A seat outlives a restart of its client, and closes after its last messages, with the exact cause. */
@OnSharedCluster
class SeatsTest
{
    private final SharedCluster cluster;
    private final Puppeteers users;

    SeatsTest(final SharedCluster cluster)
    {
        this.cluster = cluster;
        users = new Puppeteers(cluster);
    }

    @AfterEach
    void logOut()
    {
        users.close();
    }

    @Test
    void shouldGiveARestartedClientItsSeatNumbersEventsAndStates()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.PRIVATE, "");
        final Puppeteer bob = users.login("bob");
        bob.player.rooms().joinByCode(ada.player.roomCode());
        users.expect(bob, "granted");
        ada.order("state 1 board; own-state 2 hand; echo old");
        users.expect(ada, "old");
        users.await(() -> ada.states.size() == 2);
        ada.order("send 1 acknowledged");
        users.expect(bob, "acknowledged");
        ada.player.close();
        bob.order("broadcast missed");
        users.expect(bob, "missed");

        final Puppeteer again = users.restart(ada);
        users.expect(again, "granted");
        again.order("echo new");

        users.expect(again, "missed", "new");
        users.await(() -> again.states.equals(Map.of(1, "board", 2, "hand")));
        assertEquals(List.of(bob.player.instanceId(), 0, Puppet.NAME, bob.player.roomCode()), List.of(
            again.player.instanceId(), again.player.seat(), again.player.gameType(), again.player.roomCode()));
    }

    @Test
    void shouldDeliverATickThatExceedsTheWindowBetweenTheNodes()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        final List<Puppeteer> guests = IntStream.range(1, 8).mapToObj((i) -> users.join("guest" + i, ada)).toList();
        final String[] numbers = IntStream.rangeClosed(1, 3_000).mapToObj(Integer::toString).toArray(String[]::new);

        guests.forEach((guest) -> guest.order("count " + numbers.length));

        guests.forEach((guest) -> users.expect(guest, numbers));
    }

    @Test
    void shouldPassTheLastInputAndItsOutputBeforeALeaveOrALogout()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        ada.order("announce; echo ready");
        users.expect(ada, "ready");
        final Puppeteer bob = users.join("bob", ada);
        users.expect(bob, "join bob");

        bob.order("broadcast first");
        bob.player.leave(ada.player.instanceId());
        bob.player.join(ada.player.instanceId());
        users.expect(bob, "first", "LEFT", "granted", "join bob");
        bob.order("broadcast second");
        bob.player.logout();

        users.expect(bob, "second", "LOGGED_OUT .*");
        users.expect(ada, "join bob", "first", "leave bob LEFT", "join bob", "second", "leave bob .*");
    }

    @Test
    void shouldDeliverWhatAGameSendsWhenAnOperatorClosesIt()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "farewell goodbye");

        users.operate("close-instance " + ada.player.instanceId() + " --reason repairs --yes");

        users.expect(ada, "goodbye", "CLOSED_BY_OPERATOR repairs");
    }

    @Test
    void shouldNameADeclineAReleaseAndACrashAfterTheEarlierOutputs()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        final Puppeteer bob = users.join("bob", ada);

        ada.order("send 1 warning; release 1 too slow; decline come back later");
        users.expect(bob, "warning", "REMOVED_BY_GAME too slow");
        bob.player.join(ada.player.instanceId());
        users.expect(bob, "SEAT_DECLINED come back later");
        ada.order("echo last; throw ordered");

        users.expect(ada, "last", "GAME_FAILED.*");
    }

    @Test
    void shouldLoseNoMessageWhenAListenerThrows()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        ada.fatalEvent = "1";

        ada.order("count 3; end");

        assertThrows(UnsupportedOperationException.class, () -> users.await(() -> false));
        users.expect(ada, "1", "2", "3", "INSTANCE_ENDED");
        assertEquals(0, ada.player.instanceId());
    }

    @Test
    void shouldTellAConnectedAndAnAbsentPlayerOfTheirKicks()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        final Puppeteer bob = users.join("bob", ada);
        bob.player.close();

        users.operate("kick bob --reason cheating --yes");
        users.operate("kick ada --reason insults --yes");

        users.expect(ada, "KICKED insults");
        final Puppeteer again = users.restart(bob);
        users.expect(again, "KICKED cheating");
        assertEquals(PlayerState.CLOSED, again.player.state());
    }

    @Test
    void shouldFreeTheWinnerAtOnceAndKeepTheLastOutputsForAnAbsentPlayer()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        final Puppeteer bob = users.join("bob", ada);
        bob.player.close();

        ada.order("broadcast ada wins; end");

        users.expect(ada, "ada wins", "INSTANCE_ENDED");
        users.awaitList(ada, RoomQuery.of(Puppet.NAME).includingFull(), List::isEmpty);
        users.expect(users.restart(bob), "granted", "ada wins", "INSTANCE_ENDED");
    }

    @Test
    void shouldKeepTheSeatAfterANormalCloseOfAWebSocket()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        final Puppeteer bob = users.join("bob", ada);
        ada.order("announce; echo ready");
        users.expect(ada, "ready");
        bob.player.close();
        users.expect(ada, "disconnect bob");

        final WebSocket socket = resumeByWebSocket(users.client.identity(bob.player).keyBytes());
        users.expect(ada, "reconnect bob");
        socket.sendClose(WebSocket.NORMAL_CLOSURE, "").join();

        users.expect(ada, "disconnect bob");
        users.expect(users.restart(bob), "granted");
    }

    private WebSocket resumeByWebSocket(final byte[] key)
    {
        final NodeSpec node = cluster.players.processes.nodes(ProcessKind.SESSION).get(0).spec();
        final URI uri = URI.create("ws://" + node.host() + ":" + node.webSocketPort() + "/");
        final WebSocket socket = HttpClient.newHttpClient().newWebSocketBuilder().buildAsync(uri,
            new WebSocket.Listener()
            {
            }).join();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        final int length = new ResumeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .eventSeq(0).putKey(key, 0, key.length).limit();
        return socket.sendBinary(ByteBuffer.wrap(buffer.byteArray(), 0, length), true).join();
    }
}
