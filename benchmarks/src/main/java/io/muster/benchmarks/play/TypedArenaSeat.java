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
 * One round of a player in the typed arena. The players share the cores with the servers, so a state counts as showing
 * the inputs that it acknowledges. Only the last states are read by field, which checks that count.
 */
final class TypedArenaSeat
{
    static final int ENVELOPE_BYTES =
        MessageHeaderDecoder.ENCODED_LENGTH + StateDecoder.BLOCK_LENGTH + StateDecoder.payloadHeaderLength();

    private final Mirror mirror = new Mirror();
    private final ArenaPlayer arena;
    private SplittableRandom random;
    private int lastTick;

    /** The bytes since the last state that was complete, such as the types of the game. */
    private int bytes;

    TypedArenaSeat(final ArenaPlayer arena)
    {
        this.arena = arena;
    }

    void onState(final Player player, final int key, final Output state, final long nowNs)
    {
        bytes += ENVELOPE_BYTES + state.payload().capacity();
        if (!mirror.onState(key, state.payload()))
        {
            return;
        }
        if (mirror.tick() >= lastTick)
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
        if (mirror.tick() == lastTick)
        {
            final Map<?, ?> avatar = (Map<?, ?>)((Map<?, ?>)mirror.state().get("avatars")).get(player.seat());
            if ((Integer)avatar.get("moves") != state.ackedInputSeq())
            {
                throw ErrorCode.LOAD_ENDED.exception(avatar + " follows " + state.ackedInputSeq() + " inputs");
            }
            arena.onRoundOver(state.ackedInputSeq(), nowNs);
        }
    }

    /** The size of a delta depends on the moves. These are random steps, as in the reference for that size. */
    private boolean move(final Player player)
    {
        final DirectBuffer input =
            mirror.input("move", Map.of("dx", random.nextInt(-1, 2), "dy", random.nextInt(-1, 2)), 0);
        return player.input(input, 0, input.capacity()) != 0;
    }
}
