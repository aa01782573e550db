package io.muster.benchmarks.play;

import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.game.typed.wire.Mirror;
import io.muster.node.error.ErrorCode;
import org.agrona.DirectBuffer;

import java.util.Map;

/**
 * One round of a player in the typed arena. The players share the cores with the servers, so a state counts as showing
 * the inputs that it acknowledges. Only the last state is read by field, which checks that count.
 */
final class TypedArenaSeat
{
    private static final int ENVELOPE_BYTES =
        MessageHeaderDecoder.ENCODED_LENGTH + StateDecoder.BLOCK_LENGTH + StateDecoder.payloadHeaderLength();
    private static final Map<String, Integer> MOVE = Map.of("dx", 1, "dy", -1);

    private final Mirror mirror = new Mirror();
    private final ArenaPlayer arena;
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
        if (lastTick == 0)
        {
            lastTick = mirror.tick() + (Integer)mirror.state().get("ticksLeft");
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

    private boolean move(final Player player)
    {
        final DirectBuffer input = mirror.input("move", MOVE, 0);
        return player.input(input, 0, input.capacity()) != 0;
    }
}
