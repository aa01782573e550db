package io.muster.game;

import io.muster.node.NodeProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import java.util.SortedSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests that the class path of a game node has exactly the dependencies of this module. */
class LibrariesTest
{
    private static final String CLASS_PATH = "surefire.test.class.path";

    /** Runs only in Maven, where the class path is that of this module and its test libraries. */
    @Test
    @EnabledIfSystemProperty(named = CLASS_PATH, matches = ".+")
    void shouldListTheLibrariesOfAGameNode()
    {
        final SortedSet<String> resolved = NodeProgram.artifacts(System.getProperty(CLASS_PATH));
        // Only the compiler needs the annotations of Vert.x.
        resolved.removeIf((name) -> name.matches("junit-.*|opentest4j|apiguardian-api|vertx-codegen-.*"));

        assertEquals(resolved, NodeProgram.of("game").libraries());
    }
}
