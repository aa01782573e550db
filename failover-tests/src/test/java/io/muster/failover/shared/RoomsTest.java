package io.muster.failover.shared;

import io.muster.client.request.InstanceOptions;
import io.muster.client.room.ListedRoom;
import io.muster.client.room.RoomAccess;
import io.muster.client.room.RoomQuery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Players find, enter and watch rooms, which their game labels, locks and unlists. */
@OnSharedCluster
class RoomsTest
{
    private static final RoomQuery OPEN = RoomQuery.of(Puppet.NAME);

    private final Puppeteers users;

    RoomsTest(final SharedCluster cluster)
    {
        users = new Puppeteers(cluster);
    }

    @AfterEach
    void logOut()
    {
        users.close();
    }

    @Test
    void shouldPutPlayersWhoAskAtOnceIntoOneRoomForEachMap()
    {
        final List<Puppeteer> three = List.of(users.login("ada"), users.login("bob"), users.login("cyd"));
        final List<String> maps = List.of("dunes", "dunes", "forest");

        for (int i = 0; i < three.size(); i++)
        {
            three.get(i).player.rooms().joinOrCreate(Puppet.NAME, InstanceOptions.DEFAULT.word("map", maps.get(i)));
        }

        three.forEach((user) -> users.expect(user, "granted"));
        assertEquals(three.get(0).player.instanceId(), three.get(1).player.instanceId());
        assertNotEquals(three.get(0).player.instanceId(), three.get(2).player.instanceId());
    }

    @Test
    void shouldListAndPushTheLabelTheLockAndTheUnlistingOfARoom()
    {
        final Puppeteer bob = users.login("bob");
        final Puppeteers.RecordedList watched = new Puppeteers.RecordedList();
        bob.player.rooms().watch(OPEN.includingFull(), watched);
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "label Friday night; map dunes");
        users.awaitList(bob, OPEN.word("map", "dunes"), (rooms) -> rooms.size() == 1 &&
            rooms.get(0).labelText().equals("Friday night") && rooms.get(0).words().equals(Map.of("map", "dunes")));

        ada.order("lock");
        users.await(() -> watched.rooms != null && watched.rooms.stream().anyMatch(ListedRoom::isLocked));
        users.awaitList(bob, OPEN, List::isEmpty);
        bob.player.join(ada.player.instanceId());
        users.expect(bob, "INSTANCE_LOCKED .*");

        ada.order("unlock; unlist");
        users.await(() -> watched.rooms.isEmpty());
        bob.player.join(ada.player.instanceId());
        users.expect(bob, "granted");
    }

    @Test
    void shouldAdmitToAPrivateRoomOnlyByItsCodeAndLimitGuesses()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.PRIVATE, "");
        final Puppeteer bob = users.login("bob");
        users.awaitList(bob, OPEN.includingFull(), List::isEmpty);

        bob.player.join(ada.player.instanceId());
        users.expect(bob, "INSTANCE_UNKNOWN .*");
        bob.player.rooms().joinByCode(" " + ada.player.roomCode().toUpperCase(Locale.ROOT));
        users.expect(bob, "granted");
        assertEquals(ada.player.instanceId(), bob.player.instanceId());

        final Puppeteer eve = users.login("eve");
        IntStream.range(0, 8).forEach((i) -> eve.player.rooms().joinByCode("wrong" + i));
        users.expect(eve, "CODE_UNKNOWN .*");
        users.await(() -> eve.lines.stream().anyMatch((line) -> line.startsWith("CODES_TOO_MANY")));
    }

    @Test
    void shouldShowAGameToSpectatorsUpToItsLimit()
    {
        final Puppeteer ada = users.create("ada", RoomAccess.LISTED, "");
        ada.order("state 1 board; own-state 2 hand; lock; echo ready");
        users.expect(ada, "ready");
        final Puppeteer bob = spectate("bob", ada, "granted");
        final Puppeteer cyd = users.restart(spectate("cyd", ada, "granted"));
        spectate("dan", ada, "SPECTATORS_FULL .*");
        users.expect(cyd, "granted");
        assertTrue(bob.player.isSpectator() && cyd.player.isSpectator());
        users.awaitList(ada, OPEN.includingFull(),
            (rooms) -> rooms.stream().anyMatch((room) -> room.spectators() == 2 && room.seatsTaken() == 1));
        users.await(() -> !bob.states.isEmpty() && !cyd.states.isEmpty());

        ada.order("echo secret; broadcast goal");
        ada.player.leave(ada.player.instanceId());

        for (final Puppeteer spectator : List.of(bob, cyd))
        {
            users.expect(spectator, "goal", "ABANDONED");
            assertEquals(Map.of(1, "board"), spectator.states);
        }
    }

    private Puppeteer spectate(final String name, final Puppeteer host, final String reply)
    {
        final Puppeteer user = users.login(name);
        user.player.rooms().spectate(host.player.instanceId());
        users.expect(user, reply);
        return user;
    }
}
