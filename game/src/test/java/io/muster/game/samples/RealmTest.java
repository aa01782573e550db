package io.muster.game.samples;

import io.muster.game.Account;
import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.RehearsalStore;
import io.muster.game.typed.TypedRehearsal;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RealmTest
{
    private static final Player ADA = new Player(1, "ann", 0, 0, bytesOf("Ada"), new Account(7));

    private final RehearsalStore store = new RehearsalStore();
    private final TypedRehearsal<Realm.Road> town = layer("town");

    @Test
    void shouldCarryTheHeroAndItsGemsThroughAGate()
    {
        town.rehearsal().ticks(500);
        town.rehearsal().join(0, ADA);
        assertEquals("Arrived {area=town, bag=[]}", lastEvent(town));
        walk(1);
        assertArrayEquals(town.rehearsal().snapshot(), town.rehearsal().restored().snapshot());
        final List<Long> gems = List.copyOf(town.state().heroes.get(0).bag);
        assertEquals("PickedUp {bag=" + gems + "}", lastEvent(town));
        assertEquals(Destination.area("forest"), town.rehearsal().transferOf(0));

        final TypedRehearsal<Realm.Road> forest = layer("forest");
        assertTrue(forest.rehearsal().join(0, town.rehearsal().handOver(0, Destination.area("forest"))));
        assertEquals("Arrived {area=forest, bag=" + gems + "}", lastEvent(forest));
        assertEquals(2, gems.size());
    }

    @Test
    void shouldTakeBackAHeroThatTheCaveDeclinesEvenIfItIsLocked()
    {
        final Rehearsal rehearsal = town.rehearsal();
        rehearsal.join(0, ADA);
        walk(-1);
        final Player traveller = rehearsal.handOver(0, rehearsal.transferOf(0));
        rehearsal.room().lock(true);

        assertFalse(layer("cave").rehearsal().join(0, traveller));
        assertTrue(rehearsal.join(0, traveller.withArrival(Arrival.RETURNED)));
        assertEquals("Arrived {area=town, bag=[]}", lastEvent(town));
    }

    @Test
    void shouldLetNobodyPastTheGates()
    {
        town.rehearsal().join(0, ADA);

        assertNull(town.rehearsal().handOver(0, Destination.area("forest")));
        assertFalse(layer("forest").rehearsal().join(0, ADA));
        assertFalse(new Rehearsal(new RealmType(), 1, store).join(0, ADA));
    }

    @Test
    void shouldTellThePlayerOfAShutGate()
    {
        town.rehearsal().join(0, ADA);
        walk(1);
        town.rehearsal().refuseTransfer(0, "AREA_FULL");

        assertEquals("GateShut {code=AREA_FULL}", lastEvent(town));
    }

    private TypedRehearsal<Realm.Road> layer(final String area)
    {
        final RealmType type = new RealmType();
        return new TypedRehearsal<>(type, new Rehearsal(type, 1, 8, GameParameters.NONE, store, Origin.layer(area)));
    }

    private void walk(final int step)
    {
        for (int i = 0; i < 3; i++)
        {
            town.input(0, "walk", Map.of("step", step));
            town.tick();
        }
    }

    private static String lastEvent(final TypedRehearsal<Realm.Road> layer)
    {
        layer.tick();
        return layer.eventsOf(0).stream().map((it) -> it.name() + " " + it.fields()).reduce("", (older, last) -> last);
    }

    private static DirectBuffer bytesOf(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
