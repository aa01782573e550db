package io.muster.game.journal;

import io.muster.game.GameType;
import io.muster.game.samples.Arena;
import io.muster.game.samples.ConnectFour;
import io.muster.game.worker.ScriptedGame;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Tests that journals of earlier schema versions can be replayed. The file has the steps of three instances, each
 * preceded by its length: an arena, a game of Connect Four, and a scripted game that uses all outputs.
 */
class StoredJournalTest
{
    /** Offset of the instance id in every message of a journal. */
    private static final int INSTANCE_ID_OFFSET = 8;

    private static final List<GameType> TYPES = List.of(new Arena.Type(), new ConnectFour.Type(),
        new ScriptedGame.Type());

    @Test
    void shouldReplayJournalsOfVersion1FromTheirFirstCall() throws IOException
    {
        for (int instanceId = 1; instanceId <= 3; instanceId++)
        {
            final JournalReplay replay = run(steps("version-1", instanceId));
            assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
            assertTrue(replay.calls() > 10 && replay.outputsCompared() > 3 && replay.states() > 0, () ->
                replay.calls() +
                " calls");
        }
    }

    @Test
    void shouldReplayJournalsOfVersion1FromEveryState() throws IOException
    {
        int started = 0;
        for (int instanceId = 1; instanceId <= 3; instanceId++)
        {
            final List<UnsafeBuffer> steps = steps("version-1", instanceId);
            for (int from = 1; from < steps.size(); from++)
            {
                final JournalReplay replay = run(steps.subList(from, steps.size()));
                assertNull(replay.difference(), () -> String.valueOf(replay.difference()));
                started += replay.game() == null ? 0 : 1;
            }
        }
        assertTrue(started > 100, started + " started");
    }

    private static JournalReplay run(final List<UnsafeBuffer> steps)
    {
        final JournalReplay replay = new JournalReplay(TYPES);
        steps.forEach((step) -> replay.replay(step, 0));
        return replay;
    }

    private static List<UnsafeBuffer> steps(final String name, final long instanceId) throws IOException
    {
        final List<UnsafeBuffer> steps = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(
            StoredJournalTest.class.getResourceAsStream("/journals/" + name + ".bin")))
        {
            while (in.available() > 0)
            {
                final UnsafeBuffer step = new UnsafeBuffer(in.readNBytes(in.readInt()));
                if (step.getLong(INSTANCE_ID_OFFSET) == instanceId)
                {
                    steps.add(step);
                }
            }
        }
        assertFalse(steps.isEmpty(), "no steps of instance " + instanceId);
        return steps;
    }
}
