package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.game.GameType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Projects whose releases would spoil a document or undo a change of balance data. */
@OnSharedCluster
@Tag("operators")
class ReleaseRefusalTest
{
    private static final String FILE = "src/main/java/games/Closet.java";
    private static final String SOURCE = """
        package games;
        import io.muster.game.*;
        import io.muster.game.service.*;
        @Service class Closet {
            enum Skin { PLAIN, GOLD }
            @Saved record Outfit(Skin skin, String motto) { }
            @Callable void wear(Call call) { call.save(new Outfit(Skin.valueOf("GOLD"), "hello")); }
        }
        """;
    private static final String PLAIN = """
        import io.muster.game.*;
        public class Plain implements GameType, Game {
            @Saved record PlainHero(int FIELD) { }
            public String name() { return "plain"; }
            public int seatsMax() { return 1; }
            public Game newGame() { return new Plain(); }
            public void init(Stage stage) { }
            public void input(int seat, org.agrona.DirectBuffer payload, int offset, int length) { }
            public void tick(long tick) { }
        }
        """;

    @Test
    void shouldNameEachLossAndGoOnOnlyByForce(final SharedCluster cluster) throws IOException
    {
        final Operator operator = cluster.operator;
        final StudioProject project = StudioProject.in(operator.folder().resolve("closet")).write(FILE, SOURCE);
        // The cluster remembers the documents of the other tests, which this project lacks.
        operator.run("deploy closet/counter --force");
        try
        {
            cluster.players.await(() -> operator.run("services").contains("closet.wear"));
            operator.run("call closet.wear");
            cluster.players.await(() -> operator.run("audit").contains("call closet.wear"));
            project.write("steps.json", "{\"size\": 5}");
            operator.run("config put closet/counter/steps.json");
            project.write(FILE, SOURCE.replace("PLAIN, GOLD", "PLAIN").replace("String motto", "int motto")
                .replace("\"hello\"", "1"));

            expect(operator.execute("deploy closet/counter"), 4, "GOLD is missing", "outfit.motto", "5 back to 1");
            expect(operator.execute("deploy closet/counter --dry-run"), 4, "needs --force: document outfit.motto");
            expect(operator.execute("deploy closet/counter --check"), 1, "closet.wear: throws", "document outfit/main");
            operator.runRemote("deploy closet/counter --force");
            expect(operator.execute("rollback"), 4, "outfit.motto: the type changes from int to String");
        }
        finally
        {
            while (operator.run("versions").contains("current"))
            {
                operator.run("rollback --force");
            }
            cluster.players.await(() -> !operator.run("services").contains("closet.wear"));
        }
    }

    /** The level of each hero would read as 0. */
    @ParameterizedTest
    @ValueSource(strings = { "-g", "-proc:none" })
    void shouldRefuseARenamedFieldInAJarOfPlainJavac(final String option, final SharedCluster cluster)
        throws IOException
    {
        final Operator operator = cluster.operator;
        operator.run("deploy " + plainJar(operator, option, "level") + " --force");
        try
        {
            expect(operator.execute("deploy " + plainJar(operator, option, "rank")), 4, "M1305", "plain-hero.level");
        }
        finally
        {
            operator.run(SharedCluster.BACK_TO_JARS);
        }
    }

    @Test
    void shouldRefuseTheJarOfAnOldCompilerAndNameTheStep(final SharedCluster cluster)
    {
        final Path jar = Path.of(System.getProperty("muster.root"), "game/src/test/resources/releases/93ca4c75");

        expect(cluster.operator.execute("deploy --force " + jar.resolve("market.jar")), 4, "M1610", "muster update");
    }

    /** Returns the name of a jar with a game of bytes, and with a document that has one field. */
    private static String plainJar(final Operator operator, final String option, final String field) throws IOException
    {
        final Path classes = Files.createTempDirectory(operator.folder(), "plain");
        final Path source = Files.writeString(classes.resolve("Plain.java"), PLAIN.replace("FIELD", field));
        Files.writeString(Files.createDirectories(classes.resolve("META-INF/services"))
            .resolve(GameType.class.getName()), "Plain\n");
        run("javac", option, "-cp", System.getProperty("java.class.path"), "-d", classes.toString(), "" + source);
        run("jar", "--create", "--file", classes + ".jar", "-C", classes.toString(), ".");
        return classes.getFileName() + ".jar";
    }

    private static void run(final String tool, final String... arguments)
    {
        assertEquals(0, ToolProvider.findFirst(tool).orElseThrow().run(System.out, System.err, arguments));
    }

    private static void expect(final Operator.CommandOutput output, final int status, final String... texts)
    {
        assertEquals(status, output.exitStatus(), output::toString);
        assertTrue(Stream.of(texts).allMatch((output.out() + output.err())::contains), output::toString);
    }
}
