package io.muster.client.request;

import io.muster.codecs.AttributeGroupEncoder;
import io.muster.codecs.AttributeKind;
import io.muster.codecs.CreateRoomEncoder;
import io.muster.codecs.Keyword;

import java.util.ArrayList;
import java.util.List;

/**
 * The parameters of a new instance. Its game receives them when it starts. Immutable; each method returns new options.
 *
 * @see io.muster.client.Player#create(String, InstanceOptions)
 */
public final class InstanceOptions
{
    /** The default number of seats of the game, and no parameters. */
    public static final InstanceOptions DEFAULT = new InstanceOptions(0, List.of(), new byte[0], new byte[0]);

    private static final int SEATS_MAX = 255;

    private final int seatsMax;
    private final List<Attribute> attributes;
    private final byte[] parameters;
    private final byte[] joinData;

    private record Attribute(long name, long value, AttributeKind kind)
    {
    }

    private InstanceOptions(
        final int seatsMax, final List<Attribute> attributes, final byte[] parameters, final byte[] joinData)
    {
        this.seatsMax = seatsMax;
        this.attributes = attributes;
        this.parameters = parameters;
        this.joinData = joinData;
    }

    /** Sets the number of seats; 0 for the default of the game. */
    public InstanceOptions seats(final int count)
    {
        require(count >= 0 && count <= SEATS_MAX, "seats are 0 to 255");
        return new InstanceOptions(count, attributes, parameters, joinData);
    }

    /** Adds an attribute with a word as its value, such as the name of a map. */
    public InstanceOptions word(final String attribute, final String word)
    {
        return with(new Attribute(Keyword.of(attribute), Keyword.of(word), AttributeKind.KEYWORD));
    }

    /** Adds an attribute with a number as its value. */
    public InstanceOptions number(final String attribute, final long value)
    {
        return with(new Attribute(Keyword.of(attribute), value, AttributeKind.INTEGER));
    }

    /** Sets up to 512 opaque bytes for the game. */
    public InstanceOptions parameters(final byte[] bytes)
    {
        require(bytes.length <= RequestWriter.PARAMETER_BYTES_MAX, "parameters have at most 512 bytes");
        return new InstanceOptions(seatsMax, attributes, bytes.clone(), joinData);
    }

    /** Sets up to 256 opaque bytes about this player, which the game receives when the player joins. */
    public InstanceOptions joinData(final byte[] bytes)
    {
        require(bytes.length <= RequestWriter.JOIN_BYTES_MAX, "data of a player who joins has at most 256 bytes");
        return new InstanceOptions(seatsMax, attributes, parameters, bytes.clone());
    }

    void encode(final CreateRoomEncoder message)
    {
        final CreateRoomEncoder.AttributesEncoder group =
            message.seatsMax((short)seatsMax).attributesCount(attributes.size());
        attributes.forEach((it) -> group.next().name(it.name).value(it.value).kind(it.kind));
        message.putParameters(parameters, 0, parameters.length).putJoinData(joinData, 0, joinData.length);
    }

    private InstanceOptions with(final Attribute attribute)
    {
        require(
            attributes.size() < AttributeGroupEncoder.numInGroupMaxValue(), "an instance has at most 8 attributes");
        final List<Attribute> all = new ArrayList<>(attributes);
        all.add(attribute);
        return new InstanceOptions(seatsMax, List.copyOf(all), parameters, joinData);
    }

    private static void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new IllegalArgumentException(sentence);
        }
    }
}
