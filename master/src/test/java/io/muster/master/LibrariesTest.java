package io.muster.master;

import io.muster.node.NodeProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import java.util.SortedSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The class path of a master node consists of this module's dependencies. */
class LibrariesTest
{
    private static final String CLASS_PATH = "surefire.test.class.path";

    /** Only Maven runs the test with the class path of this module and its test libraries. */
    @Test
    @EnabledIfSystemProperty(named = CLASS_PATH, matches = ".+")
    void shouldListTheLibrariesOfTheProcess()
    {
        final SortedSet<String> resolved = NodeProgram.artifacts(System.getProperty(CLASS_PATH));
        resolved.removeIf((name) -> name.matches("junit-.*|opentest4j|apiguardian-api|sbe-tool"));

        assertEquals(resolved, NodeProgram.of("master").libraries());
    }
}
