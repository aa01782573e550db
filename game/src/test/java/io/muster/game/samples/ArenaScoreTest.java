package io.muster.game.samples;

import io.muster.codecs.samples.ArenaMoveEncoder;
import io.muster.codecs.samples.MessageHeaderEncoder;
import io.muster.game.Rehearsal;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ArenaScoreTest
{
    @Test
    void shouldScoreForAnAccountAndNotForAVisitor()
    {
        final Rehearsal rehearsal = new Rehearsal(new Arena.Type(), 1);
        final UnsafeBuffer move = new UnsafeBuffer(new byte[64]);
        final int length = new ArenaMoveEncoder().wrapAndApplyHeader(move, 0, new MessageHeaderEncoder()).limit();
        rehearsal.join(0, "ann", 7);
        rehearsal.join(1, "bob");
        for (int i = 0; i < Arena.MOVES_PER_COIN; i++)
        {
            rehearsal.input(0, move, 0, length);
            rehearsal.input(1, move, 0, length);
        }
        rehearsal.tick();

        assertEquals(List.of(new Rehearsal.Score(1, Arena.LEADERBOARD, 7, 1, 0)), rehearsal.scores());
    }
}
