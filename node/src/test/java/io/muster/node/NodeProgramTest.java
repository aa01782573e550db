package io.muster.node;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.TreeSet;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class NodeProgramTest
{
    private final NodeProgram program =
        new NodeProgram("Main", new TreeSet<>(List.of("muster-game", "muster-node", "agrona", "jffi")));

    @Test
    void shouldSelectPackagedAndCompiledModules()
    {
        final String needed =
            "/lib/muster-game-0.1.0-SNAPSHOT.jar:/m/node/target/classes:/m2/agrona-2.4.1.jar:/m2/jffi-1.3.jar:" +
            "/m2/jffi-1.3-native.jar";

        assertEquals(needed, program.select("/m/game-api/target/classes:/m/node/target/test-classes:" + needed +
            ":/m2/junit-5.jar:/other/agrona-2.4.1.jar:/m/game/target/test-classes"));
    }

    @Test
    void shouldNameAMissingLibrary()
    {
        final Exception ex = assertThrows(
            IllegalStateException.class, () -> program.select("/m/node/target/classes:/m/game/target/classes"));

        assertTrue(ex.getMessage().startsWith("a node needs [agrona, jffi], which"), ex.getMessage());
    }
}
