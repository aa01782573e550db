package io.muster.master.engine.event;

import io.muster.codecs.AttributeKind;
import io.muster.codecs.CreateDecoder;
import io.muster.codecs.CreateForCallerDecoder;
import io.muster.codecs.CreateRoomDecoder;
import io.muster.codecs.DefineAreaDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RequestGroupTransferDecoder;
import io.muster.codecs.StartInstanceEncoder;
import io.muster.master.engine.slab.Hash64;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The part that all requests for a new instance have in common, from its check to StartInstance. One object is
 * reused; it is valid as long as the buffer of the request.
 */
public final class InstanceRequest
{
    private static final int ATTRIBUTES_MAX = StartInstanceEncoder.AttributesEncoder.countMaxValue();

    private final long[] names = new long[ATTRIBUTES_MAX];
    private final long[] values = new long[ATTRIBUTES_MAX];
    private final AttributeKind[] kinds = new AttributeKind[ATTRIBUTES_MAX];
    private final UnsafeBuffer parameters = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer joinData = new UnsafeBuffer(0, 0);
    private long typeHead;
    private long typeTail;
    private int seats;
    private int attributes;

    public void read(final CreateDecoder request)
    {
        begin(request.buffer(), request.offset() + CreateDecoder.gameTypeEncodingOffset(), request.seatsMax());
        final CreateDecoder.AttributesDecoder attribute = request.attributes();
        while (attribute.hasNext())
        {
            add(attribute.next().name(), attribute.value(), attribute.kind());
        }
        request.wrapParameters(parameters);
        request.wrapJoinData(joinData);
    }

    public void read(final CreateRoomDecoder request)
    {
        begin(request.buffer(), request.offset() + CreateRoomDecoder.gameTypeEncodingOffset(), request.seatsMax());
        final CreateRoomDecoder.AttributesDecoder attribute = request.attributes();
        while (attribute.hasNext())
        {
            add(attribute.next().name(), attribute.value(), attribute.kind());
        }
        request.wrapParameters(parameters);
        request.wrapJoinData(joinData);
    }

    /** Reads the request of a game, after its list of users. It has no join data. */
    public void read(final RequestGroupTransferDecoder command)
    {
        final int typeIndex = command.offset() + RequestGroupTransferDecoder.toGameEncodingOffset();
        begin(command.buffer(), typeIndex, command.seatsMax());
        final RequestGroupTransferDecoder.AttributesDecoder attribute = command.attributes();
        while (attribute.hasNext())
        {
            add(attribute.next().name(), attribute.value(), attribute.kind());
        }
        command.wrapParameters(parameters);
        joinData.wrap(0, 0);
    }

    /** Reads the request of a service, which has no join data. */
    public void read(final CreateForCallerDecoder command)
    {
        begin(command.buffer(), command.offset() + CreateForCallerDecoder.gameTypeEncodingOffset(), command.seatsMax());
        final CreateForCallerDecoder.AttributesDecoder attribute = command.attributes();
        while (attribute.hasNext())
        {
            add(attribute.next().name(), attribute.value(), attribute.kind());
        }
        command.wrapParameters(parameters);
        joinData.wrap(0, 0);
    }

    /** Reads the definition of an area, which has neither opaque parameters nor join data. */
    public void read(final DefineAreaDecoder command)
    {
        begin(command.buffer(), command.offset() + DefineAreaDecoder.gameTypeEncodingOffset(), command.capacity());
        final DefineAreaDecoder.AttributesDecoder attribute = command.attributes();
        while (attribute.hasNext())
        {
            add(attribute.next().name(), attribute.value(), attribute.kind());
        }

        parameters.wrap(0, 0);
        joinData.wrap(0, 0);
    }

    private void begin(final DirectBuffer buffer, final int typeIndex, final int seatsAsked)
    {
        typeHead = GameTypes.head(buffer, typeIndex);
        typeTail = GameTypes.tail(buffer, typeIndex);
        seats = seatsAsked;
        attributes = 0;
    }

    private void add(final long name, final long value, final AttributeKind kind)
    {
        names[attributes] = name;
        values[attributes] = value;
        kinds[attributes++] = kind;
    }

    /** Returns the refusal of the last malformed attribute, or NONE. */
    public RefusalCode refusal()
    {
        RefusalCode refusal = RefusalCode.NONE;
        for (int i = 0; i < attributes; i++)
        {
            final boolean isWord = kinds[i] == AttributeKind.KEYWORD;
            if (!isWord && kinds[i] != AttributeKind.INTEGER)
            {
                refusal = RefusalCode.FRAME_MALFORMED;
            }
            else if (!Keyword.isKeyword(names[i]) || isWord && !Keyword.isKeyword(values[i]))
            {
                refusal = RefusalCode.KEYWORD_MALFORMED;
            }
        }
        return refusal;
    }

    /**
     * Returns a hash of game, seats, attributes in any order, and parameters; never 0. Join or create chooses among
     * the rooms with an equal key.
     *
     * @param seatsMax the requested seats, or the default of the game in place of 0.
     */
    public long key(final int seatsMax)
    {
        long sum = 0;
        for (int i = 0; i < attributes; i++)
        {
            sum += Hash64.of(Hash64.of(names[i], kinds[i].value()), values[i]);
        }
        final long game = Hash64.of(Hash64.of(typeHead, typeTail), seatsMax);
        return Hash64.of(Hash64.of(game, sum), parameters, 0, parameters.capacity()) | 1;
    }

    /** Writes attributes and parameters. */
    void putInto(final StartInstanceEncoder start)
    {
        final StartInstanceEncoder.AttributesEncoder attribute = start.attributesCount(attributes);
        for (int i = 0; i < attributes; i++)
        {
            attribute.next().name(names[i]).value(values[i]).kind(kinds[i]);
        }
        start.putParameters(parameters, 0, parameters.capacity());
    }

    public long typeHead()
    {
        return typeHead;
    }

    public long typeTail()
    {
        return typeTail;
    }

    /** Returns the requested seats; 0 for the default of the game. */
    public int seats()
    {
        return seats;
    }

    /** Returns the join data as a whole buffer. */
    public DirectBuffer joinData()
    {
        return joinData;
    }
}
