package io.muster.game.host;

import io.muster.game.Attribute;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.samples.Lobby;
import io.muster.game.worker.ScriptedGame;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GameTypeRegistryTest
{
    @Test
    void shouldFindTheGamesOnTheClassPathByName()
    {
        assertEquals("arena,connect-four,hero-hall,lobby,realm,typed-arena", GameTypeRegistry.onClassPath("").names());
        assertEquals("arena", GameTypeRegistry.onClassPath(" arena ").names());
        assertEquals("connect-four,arena", GameTypeRegistry.onClassPath("connect-four , arena").names());
        assertEquals(16, GameTypeRegistry.onClassPath("arena").offers().get(0).seatsMax());
    }

    @Test
    void shouldLetAGameTakeTheNameOfASample()
    {
        final GameType own = new SimpleGameType("lobby", 10, 1, 2);

        assertEquals(List.of(own), GameTypeRegistry.of(List.of(new Lobby.Type(), own), "").types());
    }

    @Test
    void shouldReportAnUnknownName()
    {
        final CodedException refused =
            assertThrows(CodedException.class, () -> GameTypeRegistry.onClassPath("arena,chess"));
        assertTrue(refused.getMessage().contains("chess") && refused.getMessage().contains("connect-four"));
    }

    @Test
    void shouldRejectInvalidTypes()
    {
        final List<GameType> invalid = List.of(
            new SimpleGameType("Chess!", 10, 1, 2), new SimpleGameType("chess", 0, 1, 2), new SimpleGameType("chess",
                129, 1, 2),
            new SimpleGameType("chess", 10, 0, 2), new SimpleGameType("chess", 10, 3, 2), new SimpleGameType("chess",
                10, 1, 201));

        invalid.forEach((type) -> assertThrows(CodedException.class, () -> GameTypeRegistry.of(List.of(type), "")));
        assertThrows(CodedException.class, () -> GameTypeRegistry.of(List.of(), ""));
        assertThrows(CodedException.class, () -> GameTypeRegistry.of(
            List.of(new SimpleGameType("chess", 10, 1, 2), new SimpleGameType("chess", 10, 1, 2)), ""));
    }

    @Test
    void shouldRejectTypesWithInvalidAttributesOrTags()
    {
        final List<List<Attribute>> invalid = List.of(
            List.of(Attribute.word("Map")),
            List.of(Attribute.word("thirteenchars")),
            List.of(Attribute.word("map"), Attribute.number("map")),
            List.of(Attribute.word("seats-free")),
            List.of(Attribute.word("ranked")),
            IntStream.range(0, 9).mapToObj((i) -> Attribute.number("n" + i)).toList());

        invalid.forEach((attributes) -> assertThrows(CodedException.class,
            () -> GameTypeRegistry.of(List.of(new DescribedGameType(attributes, List.of("ranked"))), ""),
                attributes::toString));
        assertThrows(CodedException.class, () -> GameTypeRegistry.of(List.of(new DescribedGameType(
            List.of(), IntStream.range(0, 65).mapToObj((i) -> "t" + i).toList())), ""));
        GameTypeRegistry.of(List.of(new DescribedGameType(List.of(Attribute.word("map")), List.of("ranked"))), "");
    }

    private record DescribedGameType(List<Attribute> attributes, List<String> tags) implements GameType
    {
        @Override
        public String name()
        {
            return "chess";
        }

        @Override
        public int ticksPerSecond()
        {
            return 10;
        }

        @Override
        public int seatsMin()
        {
            return 1;
        }

        @Override
        public int seatsMax()
        {
            return 2;
        }

        @Override
        public Game newGame()
        {
            return new ScriptedGame();
        }
    }

    private record SimpleGameType(String name, int ticksPerSecond, int seatsMin, int seatsMax) implements GameType
    {
        @Override
        public Game newGame()
        {
            return new ScriptedGame();
        }
    }
}
