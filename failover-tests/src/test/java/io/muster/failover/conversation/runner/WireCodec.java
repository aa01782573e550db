package io.muster.failover.conversation.runner;

import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Converts between phrases and the bytes of messages. Throws IllegalArgumentException for malformed ones. */
record WireCodec(WireSchema schema)
{
    /** The fields that a later version has appended to a block, and the data that it has appended to a message. */
    private static final byte[] LATER = { 3, 0, 'n', 'e', 'w' };

    /**
     * @param isLater true for the message as the next version of the schema might have it.
     * @param values  gives the value for a text of the phrase, or null for zero.
     */
    byte[] encode(final Phrase message, final boolean isLater, final UnaryOperator<String> values)
    {
        final int version = Integer.parseInt(message.fields().getOrDefault("schemaVersion", schema.version).toString());
        final WireSchema.WireBlock block = schema.message(message.word(0)).withFieldsOf(version);
        final byte[] added = isLater ? LATER : new byte[0];
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        putShorts(out, block.length() + added.length, block.id(), schema.id, version + (isLater ? 1 : 0));
        write(out, block, message.from(1), added, values);
        out.writeBytes(added);
        return out.toByteArray();
    }

    private void write(
        final ByteArrayOutputStream out,
        final WireSchema.WireBlock block,
        final Phrase phrase,
        final byte[] added,
        final UnaryOperator<String> values)
    {
        Phrase.require(phrase.words().isEmpty(), phrase.word(0) + " is no field=value");
        final Map<String, Object> rest = new HashMap<>(phrase.fields());
        rest.remove("schemaVersion");
        block.fields().forEach((it) -> out.writeBytes(bytesOf(it, rest.remove(it.name()), values)));
        out.writeBytes(added);
        for (final WireSchema.WireBlock group : block.groups())
        {
            final Object given = rest.remove(group.name());
            Phrase.require(given == null || given instanceof Phrase.Group, group.name() + " is a group: [field=value]");
            final List<Phrase> entries = given == null ? List.of() : ((Phrase.Group)given).entries();
            putShorts(out, group.length() + added.length, entries.size());
            entries.forEach((it) -> write(out, group, it, added, values));
        }
        for (final WireField data : block.data())
        {
            final Object given = rest.remove(data.name());
            final byte[] bytes =
                given instanceof Phrase inner ? encode(inner, added.length > 0, values) : bytesOf(data, given, values);
            putShorts(out, bytes.length);
            out.writeBytes(bytes);
        }
        Phrase.require(rest.isEmpty(), block.name() + " has no field " + String.join(", ", rest.keySet()));
    }

    private static byte[] bytesOf(final WireField field, final Object given, final UnaryOperator<String> values)
    {
        Phrase.require(given == null || given instanceof String, field.name() + " takes a single value");
        return field.encode(given == null ? null : values.apply((String)given));
    }

    private static void putShorts(final ByteArrayOutputStream out, final int... numbers)
    {
        IntStream.of(numbers).forEach((it) -> out.writeBytes(new byte[]{ (byte)it, (byte)(it >> Byte.SIZE) }));
    }

    /** Takes only a whole message of the present version. */
    Phrase decode(final byte[] bytes)
    {
        final ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        try
        {
            final int length = in.getChar();
            final WireSchema.WireBlock block = schema.message(in.getChar());
            Phrase.require(in.getChar() == schema.id && in.getChar() == schema.version,
                "a header has the schemaId " + schema.id + " and the version " + schema.version);
            final Phrase message = new Phrase(List.of(block.name()), read(in, block, length));
            Phrase.require(!in.hasRemaining(), in.remaining() + " bytes follow " + message);
            return message;
        }
        catch (final BufferUnderflowException ex)
        {
            throw new IllegalArgumentException("the message ends too early", ex);
        }
    }

    private Map<String, Object> read(final ByteBuffer in, final WireSchema.WireBlock block, final int length)
    {
        Phrase.require(length == block.length(), "the blockLength of " + block.name() + " is " + block.length());
        final Map<String, Object> fields = new LinkedHashMap<>();
        block.fields().forEach((it) -> fields.put(it.name(), it.decode(take(in, it.bytes()))));
        for (final WireSchema.WireBlock group : block.groups())
        {
            final int entryLength = in.getChar();
            fields.put(group.name(), new Phrase.Group(IntStream.range(0, in.getChar())
                .mapToObj((i) -> new Phrase(List.of(), read(in, group, entryLength))).toList()));
        }
        for (final WireField data : block.data())
        {
            final byte[] value = take(in, in.getChar());
            final boolean isMessage = block.name().equals("SubmitTicket") && value.length > 0;
            fields.put(data.name(), isMessage ? decode(value) : data.decode(value));
        }
        return fields;
    }

    private static byte[] take(final ByteBuffer in, final int length)
    {
        final byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
