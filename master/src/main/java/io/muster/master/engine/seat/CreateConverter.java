package io.muster.master.engine.seat;

import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreateEncoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.GameTypes;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Copies a CreateRoom without its options into a Create, so that both requests are checked and started alike. */
final class CreateConverter
{
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final UnsafeBuffer bytes = new UnsafeBuffer(0, 0);
    private final CreateEncoder encoder = new CreateEncoder();
    private final CreateDecoder decoder = new CreateDecoder();

    /** Returns the Create, which is valid until the next call. */
    CreateDecoder of(final CreateRoomDecoder request)
    {
        encoder.wrap(buffer, 0).requestSeq(request.requestSeq()).seatsMax(request.seatsMax());
        buffer.putBytes(CreateEncoder.gameTypeEncodingOffset(), request.buffer(),
            request.offset() + CreateRoomDecoder.gameTypeEncodingOffset(), GameTypes.LENGTH);
        final CreateRoomDecoder.AttributesDecoder attribute = request.attributes();
        final CreateEncoder.AttributesEncoder copy = encoder.attributesCount(attribute.count());
        while (attribute.hasNext())
        {
            attribute.next();
            copy.next().name(attribute.name()).value(attribute.value()).kind(attribute.kind());
        }
        request.wrapParameters(bytes);
        encoder.putParameters(bytes, 0, bytes.capacity());
        request.wrapJoinData(bytes);
        encoder.putJoinData(bytes, 0, bytes.capacity());
        return decoder.wrap(buffer, 0, CreateEncoder.BLOCK_LENGTH, CreateEncoder.SCHEMA_VERSION);
    }
}
