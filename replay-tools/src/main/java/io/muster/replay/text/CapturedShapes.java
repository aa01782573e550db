package io.muster.replay.text;

import io.muster.codecs.CaptureWay;
import io.muster.codecs.GameStateSentDecoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.StateDecoder;
import io.muster.codecs.frame.FrameSchema;
import io.muster.game.typed.wire.GameShape;
import io.muster.game.typed.wire.Mirror;
import io.muster.game.typed.wire.RunReader;
import io.muster.game.typed.wire.Values;
import io.muster.node.capture.CaptureReader;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * The types of the typed games in a capture, which are known without their jars. A game sends its types to each player
 * that joins, so the captures of game nodes and session nodes have them. Beyond a limit the least recently used are
 * forgotten.
 */
final class CapturedShapes
{
    private static final int GAMES_MAX = 1_000;
    private static final int INSTANCES_MAX = 100_000;
    /** The state keys from {@link GameShape#SHAPE_KEY} up to this one, exclusive, may have parts of the types. */
    private static final int SHAPE_KEYS_END = 80;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final GameStateSentDecoder sent = new GameStateSentDecoder();
    private final StateDecoder state = new StateDecoder();
    private final Map<Long, Mirror> incomplete = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Long, GameShape> byInstance = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Integer, GameShape> byHash = new LinkedHashMap<>(16, 0.75f, true);

    /** Takes the types from the present message of a capture, if it has any. */
    void learn(final CaptureReader reader)
    {
        final DirectBuffer buffer = reader.buffer();
        final int template = reader.length() < MessageHeaderDecoder.ENCODED_LENGTH ||
            reader.direction() == CaptureWay.FROM_PLAYER ? 0 : FrameSchema.templateId(buffer, reader.offset());
        if (template == GameStateSentDecoder.TEMPLATE_ID && FRAMES.isWhole(buffer, reader.offset(), reader.length()))
        {
            sent.wrapAndApplyHeader(buffer, reader.offset(), header);
            learn(sent.instanceId(), sent.key(), sent::wrapPayload);
        }
        else if (template == StateDecoder.TEMPLATE_ID && FRAMES.isWhole(buffer, reader.offset(), reader.length()))
        {
            state.wrapAndApplyHeader(buffer, reader.offset(), header);
            learn(state.instanceId(), state.key(), state::wrapPayload);
        }
    }

    private void learn(final long instanceId, final int key, final Consumer<DirectBuffer> payload)
    {
        if (key < GameShape.SHAPE_KEY || key >= SHAPE_KEYS_END || byInstance.containsKey(instanceId))
        {
            return;
        }

        final Mirror mirror = incomplete.containsKey(instanceId) ? incomplete.remove(instanceId) : new Mirror();
        try
        {
            mirror.onState(key, new UnsafeBuffer(MessagePrinter.bytesOf(payload)));
        }
        catch (final RuntimeException ignore)
        {
            // A game of bytes may use these keys for anything.
            return;
        }
        if (mirror.shape() == null)
        {
            put(incomplete, instanceId, mirror, GAMES_MAX);
            return;
        }

        final int hash = mirror.shape().text().hashCode();
        final GameShape known = byHash.get(hash);
        final GameShape shape = known != null && known.text().equals(mirror.shape().text()) ? known : mirror.shape();
        put(byHash, hash, shape, GAMES_MAX);
        put(byInstance, instanceId, shape, INSTANCES_MAX);
    }

    private static <K, V> void put(final Map<K, V> map, final K key, final V value, final int sizeMax)
    {
        map.put(key, value);
        if (map.size() > sizeMax)
        {
            map.remove(map.keySet().iterator().next());
        }
    }

    /** Returns the types of an instance, or null. */
    GameShape of(final long instanceId)
    {
        return byInstance.get(instanceId);
    }

    /**
     * Returns the state in a snapshot, or null if it is not of a known typed game. A snapshot begins with the hash of
     * the types, so it also identifies the types of an instance whose joins are no longer in the capture.
     */
    Map<String, Object> fieldsOf(final long instanceId, final byte[] snapshot)
    {
        final RunReader reader = new RunReader().wrap(new UnsafeBuffer(snapshot), 0, snapshot.length);
        final GameShape shape = byHash.get(reader.getVarint());
        if (shape == null)
        {
            return null;
        }

        put(byInstance, instanceId, shape, INSTANCES_MAX);
        final int[] slots = new int[shape.state().slots()];
        reader.getEnded(slots);
        try
        {
            return reader.isMalformed() ? null : Values.readRecord(shape.state(), slots, 0);
        }
        catch (final IndexOutOfBoundsException corrupt)
        {
            return null;
        }
    }
}
