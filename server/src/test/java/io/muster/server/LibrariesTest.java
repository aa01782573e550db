package io.muster.server;

import io.muster.node.NodeProgram;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tests the libraries that Maven resolves for the server, which include those of the admin API. */
class LibrariesTest
{
    @Test
    void shouldNeedNeitherCommandsNorBots()
    {
        final Set<String> resolved = NodeProgram.artifacts(System.getProperty("java.class.path"));

        assertTrue(resolved.contains("muster-admin"), resolved::toString);
        assertTrue(resolved.containsAll(NodeProgram.of("front").libraries()), resolved::toString);
        assertEquals(List.of(),
            Stream.of("muster-console", "muster-client", "picocli").filter(resolved::contains).toList());
    }
}
