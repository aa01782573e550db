package io.muster.session.frame;

import io.muster.codecs.frame.Flow;
import org.junit.jupiter.api.Test;

import java.util.stream.IntStream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

class FrameKindTest
{
    private static final Flow OF_PLAYERS = Flow.of("player>session,master,replica,world");

    @Test
    void shouldHaveAKindForEveryMessageOfPlayers()
    {
        final int[] templateIds = IntStream.range(0, 1 << 16)
            .filter((id) -> FRAMES.flowOf(id) != null && OF_PLAYERS.admits(FRAMES.flowOf(id))).toArray();

        assertTrue(templateIds.length > 0, "the schema has messages of players");
        for (final int id : templateIds)
        {
            assertNotNull(FrameKind.of(id), () -> "list " + FRAMES.nameOf(id) + " in FrameKind.of");
        }
    }

    @Test
    void shouldTakeTheKindOfAnUnlistedMessageFromItsReceiver()
    {
        assertSame(FrameKind.REQUEST, FrameKind.ofForwarded(Flow.of("player>master")));
        assertSame(FrameKind.QUERY, FrameKind.ofForwarded(Flow.of("player>replica")));
        assertNull(FrameKind.ofForwarded(Flow.of("player>session")), "it does not get the rate of inputs");
    }
}
