package io.muster.game.samples;

import io.muster.game.typed.TypedRehearsal;
import org.junit.jupiter.api.Test;

import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TypedArenaTest
{
    private final TypedArenaType type = new TypedArenaType();

    @Test
    void shouldShowTheMovesAndEndWithTheRound()
    {
        final TypedRehearsal<TypedArena.Round> arena = new TypedRehearsal<>(type, 1);
        arena.rehearsal().join(3, "ann");
        arena.input(3, "move", Map.of("dx", 1, "dy", -1));
        arena.tick();

        assertEquals("{ticksLeft=199, avatars={3={moves=1, x=1, y=-1}}}", arena.seenBy(3).toString());
        arena.rehearsal().ticks(Arena.ROUND_TICKS - 1);
        assertTrue(arena.rehearsal().isOver());
    }
}
