package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.samples.Arena;
import io.muster.game.version.Creators;
import io.muster.game.version.VersionLibrary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class CreatedGamesTest
{
    private static final String SOURCE = """
        package author;
        import io.muster.game.*;
        public class Toy implements Game {
            public static class Type implements GameType {
                public String name() { return "toy"; }
                public int seatsMax() { return 2; }
                public Game newGame() { return new Toy(); }
                %s
            }
            static final String TOY = "toy";
            static Object open(String name, GameParameters none) { return %s; }
            public void init(Stage stage) { }
        }
        """;

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Destination.area(TOY)                                                                     | false
        Destination.create(TOY, none)                                                             | true
        new NewInstance("toy", none)                                                              | true
        Destination.create("arena", none)                                                         | false
        Destination.create(name, none.with("mode", 1))                                            | true
        java.util.List.of(Destination.create("arena", none), Destination.create(name + 2, none))  | true
        none == null ? Destination.area("arena") : Destination.create(name, none)                 | true
        Destination.create(name, none.with("arena", 2L * ((String)(Object)name).length()))        | true
        none == null ? Destination.area(TOY) : Destination.create("arena", none.with(TOY, 1))     | false
        Destination.create("arena", GameParameters.NONE.with(name, -name.length() + 1))           | false
        Destination.create(none == null ? TOY : "arena", none)                                    | true
        Destination.create(none == null ? "arena" : name, none)                                   | true
        Destination.create(none == null ? name : "arena", none)                                   | true
        Destination.create(none == null ? "arena" : "other", none)                                | false
        Destination.create(switch (name) { case "" -> "arena"; default -> throw null; }, none)    | false
        (java.util.function.BiFunction<String, GameParameters, Object>)Destination::create        | true
        """)
    void shouldFindTheGamesThatCodeMayCreate(final String code, final boolean isCreated) throws IOException
    {
        final GameType toy = build("", code);

        try (VersionLibrary library = new VersionLibrary(List.of(toy, new Arena.Type())))
        {
            assertEquals(List.of(isCreated, false),
                List.of(Creators.isCreatedByCode(toy, library), Creators.invitesRooms(toy)));
        }
    }

    @Test
    void shouldLetAGameInviteRooms() throws IOException
    {
        assertTrue(Creators.invitesRooms(build("public boolean playersMayCreate() { return true; }", "0")));
    }

    private GameType build(final String method, final String code) throws IOException
    {
        return new GameJar(ToyJar.build(folder, String.format(Locale.ROOT, SOURCE, method, code))).types().getFirst();
    }
}
