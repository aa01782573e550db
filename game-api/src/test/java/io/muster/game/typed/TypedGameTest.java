package io.muster.game.typed;

import io.muster.game.Player;
import io.muster.game.Rehearsal;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

class TypedGameTest
{
    private final TypedRehearsal<Bazaar.World> test = new TypedRehearsal<>(new BazaarType(), 1);
    private final Rehearsal rehearsal = test.rehearsal();

    TypedGameTest()
    {
        IntStream.range(0, 3).forEach((seat) ->
            rehearsal.join(seat, new Player(seat + 1, "p\u00e9" + seat, 0, 1 + seat / 2, new UnsafeBuffer(0, 0))));
        test.tick();
    }

    @Test
    void shouldDeclareWhoCreatesTheGame()
    {
        assertEquals(List.of(true, false),
            List.of(new BazaarType().playersMayCreate(), new RaceType().playersMayCreate()));
    }

    @Test
    void shouldShowAHandToItsOwnerAndGoldToItsTeam()
    {
        test.state().traders.get(0).gold = -1L << 40;
        test.tick();

        final Map<?, ?> own = traderSeenBy(0);
        assertEquals("p\u00e90", own.get("name"));
        assertEquals(2, ((List<?>)own.get("hand")).size());
        assertNull(traderSeenBy(1).get("hand"));
        assertEquals(own.get("gold"), traderSeenBy(1).get("gold"));
        assertNull(traderSeenBy(2).get("gold"));
        assertNull(test.seenBy(0).get("secret"));
    }

    private Map<?, ?> traderSeenBy(final int seat)
    {
        return (Map<?, ?>)((Map<?, ?>)test.seenBy(seat).get("traders")).get(0);
    }

    @Test
    void shouldCarryEveryTypeThroughAnInputAndAnEvent()
    {
        final Map<String, Object> values = Map.of("text", "a\u00df\u20ac\uD83D\uDE00", "ratio", -0.5f,
            "big", Long.MIN_VALUE, "exact", Math.PI, "flag", true,
            "cards", List.of(Map.of("suit", "COINS", "rank", -7)));
        test.input(1, "echo", values);
        test.tick();

        assertEquals(List.of(new Mirror.Event("Echo", values)), test.eventsOf(1));
        assertEquals(List.of(), test.eventsOf(0));
    }

    @ParameterizedTest
    @CsvSource({
        "020100000114, shoot.power is outside its limits",
        "020100, shoot.power is outside its limits",
        "0101000001 1a, echo.text is outside its limits",
        "0101000002 02fe03, echo.text is outside its limits",
        "0101000401 808080fc0f, echo.ratio is outside its limits",
        "0101000a02 0206, echo.cards.suit is outside its limits",
        "030100, the input is malformed",
        "0201000101 02, the input is malformed",
        "02ffffffffff01, the input is malformed",
        "'', the input is malformed" })
    void shouldRefuseAnInputBeforeTheGameSeesIt(final String hex, final String reason)
    {
        rehearsal.input(0, new UnsafeBuffer(HexFormat.of().parseHex(hex.replace(" ", ""))));
        test.tick();

        assertEquals(List.of(new Mirror.Event(Mirror.Event.REFUSED, Map.of("reason", reason))), test.eventsOf(0));
    }

    @Test
    void shouldSurviveAnyBytes()
    {
        final Random random = new Random(1);
        for (int i = 0; i < 3_000; i++)
        {
            final byte[] bytes = new byte[random.nextInt(12)];
            IntStream.range(0, bytes.length).forEach((at) -> bytes[at] = (byte)random.nextInt(at < 5 ? 4 : 256));
            rehearsal.input(0, new UnsafeBuffer(bytes));
        }
        test.tick();

        assertEquals(Set.of("Echo", Mirror.Event.REFUSED),
            test.eventsOf(0).stream().map(Mirror.Event::name).collect(Collectors.toSet()));
    }

    @ParameterizedTest
    @CsvSource({ "0, 20", "3, 17", "19, 16" })
    void shouldRewindToTheTickThatThePlayerSawWithinTheBound(final int ticksBehind, final int seen)
    {
        rehearsal.ticks(19);
        final Mirror mirror = new Mirror();
        IntStream.range(0, GameShape.KEYS_MAX).filter((key) -> rehearsal.stateOf(0, key) != null)
            .forEach((key) -> mirror.onState(key, rehearsal.stateOf(0, key)));
        final TypedRehearsal<Bazaar.World> restored = new TypedRehearsal<>(new BazaarType(), rehearsal.restored());
        restored.rehearsal().input(0, mirror.input("shoot", Map.of(), ticksBehind));
        restored.tick();

        assertEquals(List.of(new Mirror.Event("Hit", Map.of("targetX", seen))), restored.eventsOf(2));
    }

    @Test
    void shouldSendOnlyWhatHasChangedSinceTheAcknowledgement()
    {
        final TypedRehearsal<Race.Track> race = new TypedRehearsal<>(new RaceType(), 1);
        IntStream.range(0, 16).forEach((seat) -> race.rehearsal().join(seat, "p" + seat));
        race.tick();
        final int wholeBytes = race.rehearsal().stateOf(0, GameShape.FIRST_LARGE_PART_KEY).capacity();
        race.input(0, "move", Map.of("dx", 1));
        race.tick();

        assertEquals(3 + 3 + 4, race.rehearsal().stateOf(0, GameShape.FIRST_LARGE_PART_KEY).capacity());
        assertEquals(82, wholeBytes);
        assertEquals(race.seenBy(15), race.seenBy(0));
    }
}
