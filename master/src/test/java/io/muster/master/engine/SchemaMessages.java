package io.muster.master.engine;

import io.muster.codecs.GroupSizeEncodingEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.IrDecoder;
import uk.co.real_logic.sbe.ir.Signal;
import uk.co.real_logic.sbe.ir.Token;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

import static io.muster.codecs.frame.MusterFrames.FRAMES;

/**
 * Draws messages from the schema, so that a new message is tested without a change here. Most values are small numbers
 * and a few words, which name existing records and so get past the first checks of a handler.
 */
final class SchemaMessages
{
    private static final Ir SCHEMA = read();
    private static final List<String> WORDS = List.of("", "", "arena", "arena", "coins", "ann", "\u00fc \u0000");
    private static final List<String> LEARNED = List.of("instanceId", "guildId", "partyId", "code");
    private static final long[] EXTREMES = { -1, 255, Integer.MAX_VALUE, Long.MAX_VALUE, Long.MIN_VALUE };

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private final Random random;
    private final Map<String, Long> likelyValues;
    private int end;

    /** @param likelyValues by the names of fields. The caller may change the map. */
    SchemaMessages(final Random random, final Map<String, Long> likelyValues)
    {
        this.random = random;
        this.likelyValues = likelyValues;
    }

    private static Ir read()
    {
        try (IrDecoder decoder = new IrDecoder("../codecs/target/generated-sources/sbe/muster.sbeir"))
        {
            return decoder.decode();
        }
    }

    /** Returns the template ids of a flow, such as {@code player>master}. */
    static List<Integer> templatesOf(final String flow)
    {
        return SCHEMA.messages().stream().map((tokens) -> tokens.get(0).id())
            .filter((id) -> Flow.of(flow).admits(FRAMES.flowOf(id))).sorted().toList();
    }

    /** Makes the ids and codes in a message of the master likely. */
    void learnIds(final DirectBuffer message)
    {
        for (final Token token : SCHEMA.getMessage(FrameSchema.templateId(message, 0)))
        {
            if (token.signal() == Signal.BEGIN_GROUP)
            {
                return;
            }
            if (token.signal() == Signal.BEGIN_FIELD && token.encodedLength() == Long.BYTES &&
                LEARNED.contains(token.name()))
            {
                likelyValues.merge(token.name(), message.getLong(MessageHeaderEncoder.ENCODED_LENGTH + token.offset()),
                    (known, id) -> id == 0 ? known : id);
            }
        }
    }

    /** Returns a new message, header first. */
    UnsafeBuffer draw(final int templateId)
    {
        final List<Token> tokens = SCHEMA.getMessage(templateId);
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(tokens.get(0).encodedLength()).templateId(templateId)
            .schemaId(SCHEMA.id()).version(SCHEMA.version());
        end = MessageHeaderEncoder.ENCODED_LENGTH;
        appendBlock(tokens);
        return new UnsafeBuffer(Arrays.copyOf(buffer.byteArray(), end));
    }

    /** @param tokens of a message or a group. */
    private void appendBlock(final List<Token> tokens)
    {
        final int block = end;
        end += tokens.get(0).encodedLength();
        buffer.setMemory(block, end - block, (byte)0);
        for (int i = 1; i < tokens.size() - 1; i += tokens.get(i).componentTokenCount())
        {
            final List<Token> part = tokens.subList(i, i + tokens.get(i).componentTokenCount());
            switch (part.get(0).signal())
            {
                case BEGIN_FIELD -> putField(block + part.get(0).offset(), part);
                case BEGIN_GROUP -> appendGroup(part);
                case BEGIN_VAR_DATA -> appendData(part.get(2).encodedLength());
                default ->
                {
                    // The dimensions of a group, which appendGroup has written.
                }
            }
        }
    }

    private void putField(final int index, final List<Token> field)
    {
        final Token type = field.get(1);
        final List<Token> values = field.stream().filter((it) -> it.signal() == Signal.VALID_VALUE).toList();
        if (random.nextInt(20) == 0)
        {
            putNumber(index, type.encodedLength(), EXTREMES[random.nextInt(EXTREMES.length)]);
        }
        else if (!values.isEmpty())
        {
            putNumber(index, type.encodedLength(),
                values.get(random.nextInt(values.size())).encoding().constValue().longValue());
        }
        else if (type.encoding().primitiveType() == PrimitiveType.CHAR || type.encodedLength() > Long.BYTES)
        {
            buffer.putBytes(index, Arrays.copyOf(word(), type.encodedLength()));
        }
        else
        {
            final long small = Math.max(0, random.nextInt(-1, 5));
            putNumber(index, type.encodedLength(),
                random.nextInt(4) == 0 ? small : likelyValues.getOrDefault(field.get(0).name(), small));
        }
    }

    private void appendGroup(final List<Token> group)
    {
        final int count = Math.max(0, random.nextInt(-1, 3));
        new GroupSizeEncodingEncoder().wrap(buffer, end).blockLength(group.get(0).encodedLength()).numInGroup(count);
        end += GroupSizeEncodingEncoder.ENCODED_LENGTH;
        for (int i = 0; i < count; i++)
        {
            appendBlock(group);
        }
    }

    private void appendData(final int lengthBytes)
    {
        final byte[] data = random.nextInt(10) == 0 ?
            "x".repeat(16 << random.nextInt(5)).getBytes(StandardCharsets.UTF_8) : word();
        putNumber(end, lengthBytes, data.length);
        buffer.putBytes(end + lengthBytes, data);
        end += lengthBytes + data.length;
    }

    private byte[] word()
    {
        return WORDS.get(random.nextInt(WORDS.size())).getBytes(StandardCharsets.UTF_8);
    }

    private void putNumber(final int index, final int bytes, final long value)
    {
        for (int i = 0; i < bytes; i++)
        {
            buffer.putByte(index + i, (byte)(value >> Byte.SIZE * i));
        }
    }
}
