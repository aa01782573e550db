package io.muster.benchmarks.play;

import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.game.typed.wire.Mirror;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;

import java.util.Map;
import java.util.SplittableRandom;

/**
 * One round of a player in the typed arena or on the {@link Meadow}. The players share the cores with the servers, so a
 * state counts as showing the inputs that it acknowledges. Only a few states are read by field, which checks that
 * count: the last ones of the arena, and one a second of the meadow. Each input acknowledges the latest state.
 */
final class TypedArenaSeat
{
    static final int ENVELOPE_BYTES =
        MessageHeaderDecoder.ENCODED_LENGTH + StateDecoder.BLOCK_LENGTH + StateDecoder.payloadHeaderLength();

    private final Mirror mirror = new Mirror();
    private final ArenaPlayer arena;
    private final boolean isMeadow;
    private SplittableRandom random;
    private int lastTick;

    /** The bytes since the last state that was complete, such as the types of the game. */
    private int bytes;

    TypedArenaSeat(final ArenaPlayer arena, final boolean isMeadow)
    {
        this.arena = arena;
        this.isMeadow = isMeadow;
    }

    void onState(final Player player, final int key, final Output state, final long nowNs)
    {
        bytes += ENVELOPE_BYTES + state.payload().capacity();
        if (!mirror.onState(key, state.payload()))
        {
            return;
        }
        if (!isMeadow && mirror.tick() >= lastTick)
        {
            // A late node skips numbers of ticks, so the round may end later than computed.
            lastTick = mirror.tick() + (Integer)mirror.state().get("ticksLeft");
        }
        if (random == null)
        {
            random = new SplittableRandom(player.seat());
            arena.onSeated(player.seat(), (ignored) -> move(player));
        }

        arena.onOutput(state.ackedInputSeq(), bytes, nowNs);
        bytes = 0;
        if (isMeadow && mirror.tick() % ArenaLoad.RATE == 0)
        {
            arena.onFiguresSeen(checkMoves("figures", player, state));
        }
        else if (mirror.tick() == lastTick)
        {
            checkMoves("avatars", player, state);
            arena.onRoundOver(state.ackedInputSeq(), nowNs);
        }
    }

    /** Returns the number of entities that the player sees in a field. */
    private int checkMoves(final String field, final Player player, final Output state)
    {
        final Map<?, ?> entities = (Map<?, ?>)mirror.state().get(field);
        final Map<?, ?> own = (Map<?, ?>)entities.get(player.seat());
        if ((Integer)own.get("moves") != state.ackedInputSeq())
        {
            throw ErrorCode.LOAD_ENDED.exception(own + " follows " + state.ackedInputSeq() + " inputs");
        }
        return entities.size();
    }

    /** The size of a delta depends on the moves. These are random steps, as in the reference for that size. */
    private boolean move(final Player player)
    {
        final DirectBuffer input =
            mirror.input("move", Map.of("dx", random.nextInt(-1, 2), "dy", random.nextInt(-1, 2)), 0);
        return player.input(input, 0, input.capacity()) != 0;
    }
}
