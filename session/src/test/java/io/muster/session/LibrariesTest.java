package io.muster.session;

import io.muster.node.NodeProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

import java.util.SortedSet;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compares the libraries of session nodes with the dependencies of this module. */
class LibrariesTest
{
    private static final String CLASS_PATH = "surefire.test.class.path";

    /** Only Maven sets the class path of this module, with the libraries for tests. */
    @Test
    @EnabledIfSystemProperty(named = CLASS_PATH, matches = ".+")
    void shouldListAllRequiredLibraries()
    {
        final SortedSet<String> resolved = NodeProgram.artifacts(System.getProperty(CLASS_PATH));
        resolved.removeIf((name) -> name.matches("junit-.*|opentest4j|apiguardian-api"));

        assertEquals(resolved, NodeProgram.of("session").libraries());
    }
}
