package io.muster.replay.instance;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

@Tag("nodes")
class InstanceProcessIT
{
    private static final byte[] QUIT = {3, 0, 0};

    @Test
    void shouldSurviveAGameThatEndsTheProcessOfItsReplay(@TempDir final Path dir)
    {
        try (CapturingGameHost host = new CapturingGameHost(dir, new DuelType()))
        {
            host.start(1);
            host.offer(1, 0, "ann");
            host.advance(500);
            host.input(1, 0, 1, QUIT);
            host.advance(500);
        }
        final InstanceProcess process = new InstanceProcess(List.of());

        assertEquals(ErrorCode.GAME_FATAL,
            assertThrows(CodedException.class, () -> process.state(List.of(dir), Map.of("id", "1"))).error());
        assertEquals(5, process.state(List.of(dir), Map.of("id", "1", "tick", "5")).get("tick").asInt());
    }
}
