package io.muster.game.jar;

import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.engine.EngineType;
import io.muster.node.version.ZipFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class OldJarsTest
{
    /** FormerStage stands for the Stage of 0.5, and a test puts the real name into the class file. */
    private static final String SOURCE = """
        package author;
        import io.muster.game.*;
        public class Toy implements Game {
            interface FormerStage { int featureLevel(); int exactFeatureLevel(); }
            String levels;
            public void init(Stage stage) {
                levels = ((FormerStage)stage).featureLevel() + " " + ((FormerStage)stage).exactFeatureLevel(); }
            public void input(int seat, org.agrona.DirectBuffer payload, int offset, int length) { }
            public void tick(long tick) { }
            public String toString() { return levels; }
            public static class Type implements GameType {
                public String name() { return "toy"; }
                public int seatsMax() { return 1; }
                public Game newGame() { return new Toy(); }
            }
        }
        """;

    @TempDir
    private Path folder;

    @Test
    void shouldGiveAJarThatNoCompilerOfMusterHasSeenTheRulesOfTodayUnlessItIsAVersion() throws IOException
    {
        final Path jar = ToyJar.build(folder, SOURCE);
        final GameType own = new GameJar(jar).types().get(0);

        assertFalse(JarVersion.of(own).isOld());
        assertEquals(1, EngineType.markOf(own));
        assertEquals(0, EngineType.markOf(GameJar.load(jar, "the version").get(0)));
        assertEquals(JarVersion.of(own).checksum(), JarVersion.of(new GameJar(jar).types().get(0)).checksum());
        assertEquals(List.of(), LibraryWarnings.of(jar));
    }

    @ParameterizedTest
    @ValueSource(strings = { "25af58f2/tavern.jar", "93ca4c75/market.jar" })
    void shouldRunTheJarOfAnOldCompilerWithItsRulesAndNameTheStep(final String name)
    {
        final Path jar = Path.of("src/test/resources/releases", name);

        assertTrue(JarVersion.of(new GameJar(jar).types().get(0)).isOld());
        assertTrue(LibraryWarnings.of(jar).get(0).matches("M1610 .*muster update.*"));
    }

    @Test
    void shouldRunAStoredVersionThatAsksItsStageForTheFeatureLevel() throws IOException
    {
        assertEquals("6 7", rehearseStored(SOURCE).game().toString());
    }

    @Test
    void shouldRunAStoredVersionThatTransfersAnAsset() throws IOException
    {
        final Rehearsal rehearsal = rehearseStored(SOURCE
            .replace("int featureLevel();", "int featureLevel(); long transfer(Player a, Player b, String c, long d, " +
            "String e);")
            .replace("String levels;", "String levels; Stage stage;")
            .replace("init(Stage stage) {", "init(Stage stage) { this.stage = stage;")
            .replace("tick(long tick) { }", """
                tick(long tick) { if (tick != 1) return;
                    stage.grant(stage.player(0), "gems", 5, "loot");
                    ((FormerStage)stage).transfer(stage.player(0), stage.player(1), "gems", 2, "gift"); }""")
            .replace("seatsMax() { return 1; }", """
                seatsMax() { return 2; }
                public boolean usesStore() { return true; }
                public java.util.List<String> tradableAssets() { return java.util.List.of("gems"); }"""));

        rehearsal.join(0, "ada", 1);
        rehearsal.join(1, "bob", 2);
        rehearsal.ticks(10);

        assertEquals(3, rehearsal.store().account(1).balance("gems"));
        assertEquals(2, rehearsal.store().account(2).balance("gems"));
    }

    private Rehearsal rehearseStored(final String source) throws IOException
    {
        final Path jar = ToyJar.build(folder, source);
        final Map<String, byte[]> files = ZipFiles.read(jar, (path) -> !path.contains("FormerStage"), 1 << 20);
        files.compute("author/Toy.class", (path, bytes) -> new String(bytes, ISO_8859_1)
            .replace("\26author/Toy$FormerStage", "\24io/muster/game/Stage").getBytes(ISO_8859_1));
        ZipFiles.write(jar, files);

        return new Rehearsal(GameJar.load(jar, "the version").get(0), 1);
    }
}
