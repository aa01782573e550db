package io.muster.codecs;

import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.xml.EnumType;
import uk.co.real_logic.sbe.xml.IrGenerator;

import java.lang.reflect.Method;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * Encodes every message of every schema with the generated encoder. The generated decoder and SBE's interpreter of the
 * schema must both read the same values up to the last byte.
 */
@Tag("simulation")
class RoundTripTest
{
    private static final int TIMES = Boolean.getBoolean("broad") ? 200 : 12;
    private static final int OFFSET = 24;

    @TestFactory
    Stream<DynamicTest> shouldDecodeWhatWasEncoded()
    {
        final long seed = Long.getLong("seed", 1);
        return SchemaFile.all().stream().flatMap((schemaFile) ->
        {
            final Ir ir = new IrGenerator().generate(schemaFile.schema());
            return schemaFile.messages().stream().map((message) -> DynamicTest.dynamicTest(
                message.name() + " -Dseed=" + seed,
                () -> checkRoundTrip(new GeneratedCodec(schemaFile, message), ir, new Random(seed))));
        });
    }

    /** A later version may send any value that the encoding of an enum can hold. */
    @TestFactory
    Stream<DynamicTest> shouldDecodeUnknownValuesOfEveryEnum()
    {
        return SchemaFile.all().stream().flatMap((schemaFile) -> schemaFile.enums().stream().map((type) ->
            DynamicTest.dynamicTest(type.name(), () -> checkUnknownValues(schemaFile, type))));
    }

    private static void checkUnknownValues(final SchemaFile schemaFile, final EnumType type) throws Exception
    {
        final boolean isByte = type.encodedLength() == Byte.BYTES;
        final Method get = Class.forName(schemaFile.schema().packageName() + '.' + type.name())
            .getMethod("get", isByte ? short.class : int.class);
        final Set<Long> known = type.validValues().stream()
            .map((value) -> value.primitiveValue().longValue()).collect(Collectors.toSet());
        for (long value = 0; value < type.nullValue().longValue(); value++)
        {
            final Object decoded = isByte ? get.invoke(null, (short)value) : get.invoke(null, (int)value);
            assertEquals(!known.contains(value), "SBE_UNKNOWN".equals(decoded.toString()), "value " + value);
        }
    }

    private static void checkRoundTrip(final GeneratedCodec codec, final Ir ir, final Random random)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer(1 << 16);
        IntStream.range(0, TIMES).forEach((time) ->
        {
            final DecodedMessage written = codec.write(buffer, OFFSET, random);
            assertEquals(written, codec.read(buffer, OFFSET));
            assertEquals(written, InterpretedCodec.read(buffer, OFFSET, ir));
        });
    }
}
