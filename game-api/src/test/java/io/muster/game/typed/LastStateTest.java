package io.muster.game.typed;

import io.muster.game.Rehearsal;
import io.muster.game.Stage;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

/** A user whose seat ends gets the state of that moment, also with a client that has just restarted. */
class LastStateTest
{
    private final TypedRehearsal<Bazaar.World> test = new TypedRehearsal<>(new BazaarType(), 1);
    private final Rehearsal rehearsal = test.rehearsal();
    private final Stage stage = ((Bazaar)rehearsal.game()).stage;

    LastStateTest()
    {
        rehearsal.join(0, "ann");
        rehearsal.join(1, "bob");
        rehearsal.spectate(0, "eve");
        test.tick();
        test.input(0, "shoot", Map.of("power", 1));
        test.tick();
    }

    @Test
    void shouldSendTheEndOfTheGameToAPlayerThatIsAway()
    {
        rehearsal.disconnect(0);
        test.state().clock = 77;
        stage.end();

        test.tick();

        assertEquals(77, restartedClientOf(0).state().get("clock"));
    }

    @Test
    void shouldSendAReleasedPlayerItsOwnViewOfTheLastChange()
    {
        test.state().clock = 77;

        stage.releaseSeat(0);

        final Map<String, Object> seen = restartedClientOf(0).state();
        assertEquals(77, seen.get("clock"));
        assertNull(seen.get("secret"));
        assertEquals(2, handOf(seen, 0).size());
        assertNull(handOf(seen, 1));
    }

    @Test
    void shouldSendAReleasedSpectatorTheLastChange()
    {
        test.state().clock = 77;

        stage.releaseSpectator(0, "");

        assertEquals(77, test.seenBySpectator(0).get("clock"));
        assertNull(handOf(test.seenBySpectator(0), 0));
    }

    private Mirror restartedClientOf(final int seat)
    {
        final Mirror mirror = new Mirror();
        IntStream.range(0, GameShape.KEYS_MAX).filter((key) -> rehearsal.stateOf(seat, key) != null)
            .forEach((key) -> mirror.onState(key, rehearsal.stateOf(seat, key)));
        return mirror;
    }

    private static List<?> handOf(final Map<String, Object> state, final int seat)
    {
        return (List<?>)((Map<?, ?>)((Map<?, ?>)state.get("traders")).get(seat)).get("hand");
    }
}
