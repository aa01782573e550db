package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A project with the edition, whose releases would spoil a document and undo a change of balance data. */
@OnSharedCluster
class ReleaseRefusalTest
{
    private static final String FILE = "src/main/java/games/Closet.java";
    private static final String SOURCE = """
        package games;
        import io.muster.game.*;
        import io.muster.game.service.*;
        @Edition(1) @Service class Closet {
            enum Skin { PLAIN, GOLD }
            @Saved record Outfit(Skin skin, String motto) { }
            @Callable void wear(Call call) { call.save(new Outfit(Skin.valueOf("GOLD"), "hello")); }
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

    private static void expect(final Operator.CommandOutput output, final int status, final String... texts)
    {
        assertEquals(status, output.exitStatus(), output::toString);
        assertTrue(Stream.of(texts).allMatch((output.out() + output.err())::contains), output::toString);
    }
}
