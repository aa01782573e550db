package io.muster.failover.shared;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.failover.operate.StudioProject;
import io.muster.operations.cluster.Cluster;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

import java.io.IOException;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class RenamesTest
{
    private static final String SOURCE = """
        package games;
        import io.muster.game.*;
        import io.muster.game.service.*;
        import io.muster.game.typed.Range;
        @Service class Well {
            @Saved record Bucket(int taken) { }
            @Callable int draw(Call call, @Range(min = 1, max = 9) int count) {
                call.save(new Bucket(call.load(Bucket.class).taken() + count));
                return call.load(Bucket.class).taken();
            }
        }
        """;
    private static final String FILE = "src/main/java/games/Well.java";
    private static final String DRAW = "call well.draw {\"count\":2}";

    private final Operator operator;
    private final TestCluster players;

    RenamesTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldKeepADocumentAndAnOldCallThroughRenamesAndTheirRollback() throws IOException
    {
        final StudioProject project = new StudioProject(operator.folder().resolve("well"))
            .write("pom.xml", "<project/>").withSource("", "").write("config/steps.json", "{\"size\": 1}")
            .write(FILE, SOURCE);
        whileDeployed("well.draw", SharedCluster.BACK_TO_JARS, () ->
        {
            assertEquals("2", operator.run(DRAW).strip());
            project.write(FILE, SOURCE.replace("int taken", "@Formerly(\"taken\") int drawn")
                .replace("taken()", "drawn()").replace("int draw(", "@Formerly(\"draw\") int pump("));
            whileDeployed("well.pump", "rollback", () -> assertEquals("4", operator.run(DRAW).strip()));
            assertTrue(operator.execute(DRAW.replace("2", "10")).out().contains("ARGUMENTS_INVALID"));
            assertEquals("6", operator.run(DRAW).strip());

            final ObjectNode ofBackend = Cluster.arguments().put("method", "well.draw");
            ofBackend.putObject("arguments").put("count", 3.0);
            assertEquals(9,
                operator.awaitApi().post("/v1/services/call", ofBackend, "draw-of-three").path("result").asInt());
            assertTrue(operator.execute(operator.remote(DRAW.replace("2", "1.000"))).out().contains("whole number"));
        });
    }

    private void whileDeployed(final String method, final String rollback, final Executable steps)
    {
        operator.run("deploy well --force");
        try
        {
            players.await(() -> operator.run("services").contains(method));
            assertDoesNotThrow(steps);
        }
        finally
        {
            operator.run(rollback);
            players.await(() -> !operator.run("services").contains(method));
        }
    }
}
