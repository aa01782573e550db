package io.muster.game.samples;

import io.muster.game.Account;
import io.muster.game.Arrival;
import io.muster.game.Destination;
import io.muster.game.GameParameters;
import io.muster.game.Origin;
import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.RehearsalStore;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RealmTest
{
    private static final Player ADA = new Player(1, "ann", 0, 0, bytesOf("Ada"), new Account(7));

    private final RehearsalStore store = new RehearsalStore();
    private final Rehearsal town = layer("town");

    @Test
    void shouldCarryTheHeroAndItsGemsThroughAGate()
    {
        town.ticks(500);
        town.join(0, ADA);
        assertEquals("in town", lastEvent(town));
        walk(town, "right");
        assertArrayEquals(town.snapshot(), town.restored().snapshot());
        final String gems = lastEvent(town).substring("bag".length());
        assertEquals(Destination.area("forest"), town.transferOf(0));

        final Rehearsal forest = layer("forest");
        assertTrue(forest.join(0, town.handOver(0, Destination.area("forest"))));
        assertEquals("in forest" + gems, lastEvent(forest));
        assertEquals(2, gems.strip().split(" ").length);
    }

    @Test
    void shouldTakeBackAHeroThatTheCaveDeclinesEvenIfItIsLocked()
    {
        town.join(0, ADA);
        walk(town, "left");
        final Player traveller = town.handOver(0, town.transferOf(0));
        town.room().lock(true);

        assertFalse(layer("cave").join(0, traveller));
        assertTrue(town.join(0, traveller.withArrival(Arrival.RETURNED)));
        assertEquals("in town", lastEvent(town));
    }

    @Test
    void shouldLetNobodyPastTheGates()
    {
        town.join(0, ADA);

        assertNull(town.handOver(0, Destination.area("forest")));
        assertFalse(layer("forest").join(0, ADA));
        assertFalse(new Rehearsal(new Realm.Type(), 1, store).join(0, ADA));
    }

    @Test
    void shouldTellThePlayerOfAShutGate()
    {
        town.join(0, ADA);
        walk(town, "right");
        town.refuseTransfer(0, "AREA_FULL");

        assertEquals("shut AREA_FULL", lastEvent(town));
    }

    private Rehearsal layer(final String area)
    {
        return new Rehearsal(new Realm.Type(), 1, 8, GameParameters.NONE, store, Origin.layer(area));
    }

    private static void walk(final Rehearsal layer, final String direction)
    {
        for (int step = 0; step < 3; step++)
        {
            layer.input(0, bytesOf(direction));
            layer.tick();
        }
    }

    private static String lastEvent(final Rehearsal layer)
    {
        return layer.lastOutputTo(0).getStringWithoutLengthAscii(0, layer.lastOutputTo(0).capacity());
    }

    private static DirectBuffer bytesOf(final String text)
    {
        return new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII));
    }
}
