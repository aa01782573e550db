package io.muster.master.engine.seat;

import io.muster.codecs.CreateDecoder;
import io.muster.master.engine.slab.Hash64;
import org.agrona.concurrent.UnsafeBuffer;

/** Computes the key of a request to create a room. Join or create chooses among the rooms with an equal key. */
final class CreateKeys
{
    private final UnsafeBuffer parameters = new UnsafeBuffer(0, 0);

    /** Returns a hash of game, seats, attributes in any order, and parameters; never 0. */
    long keyOf(final CreateDecoder request, final int type, final int seats)
    {
        long attributes = 0;
        final CreateDecoder.AttributesDecoder attribute = request.sbeRewind().attributes();
        while (attribute.hasNext())
        {
            attribute.next();
            attributes += Hash64.of(Hash64.of(attribute.name(), attribute.kindRaw()), attribute.value());
        }
        request.wrapParameters(parameters);
        return Hash64.of(Hash64.of(Hash64.of(type, seats), attributes), parameters, 0, parameters.capacity()) | 1;
    }
}
