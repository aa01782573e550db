package io.muster.codecs;

import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MusterFrames;
import io.muster.codecs.frame.SamplesFrames;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import uk.co.real_logic.sbe.xml.Message;

import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import static io.muster.codecs.RefusalCode.CONDITIONS_TOO_MANY;
import static io.muster.codecs.RefusalCode.FRAME_MALFORMED;
import static io.muster.codecs.RefusalCode.FRAME_TRUNCATED;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.PAYLOAD_TOO_LARGE;
import static io.muster.codecs.RefusalCode.SCHEMA_FOREIGN;
import static io.muster.codecs.RefusalCode.TEMPLATE_UNKNOWN;
import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** The generated frame check for every message. Each frame is a buffer of its own, so a read outside of it throws. */
class FrameCheckTest
{
    private static final int TIMES = 50;
    private static final Flow FROM_PLAYER = Flow.of("player>session,master");
    private static final Map<String, FrameSchema> SCHEMAS = Map.of(
        "muster", MusterFrames.FRAMES, "samples", SamplesFrames.FRAMES);

    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer(1 << 16);

    @TestFactory
    Stream<DynamicTest> shouldAcceptWholeMessagesAndRefuseTruncatedOnes()
    {
        final long seed = Long.getLong("seed", 1);
        return SchemaFile.all().stream().flatMap((schemaFile) -> schemaFile.messages().stream().map((message) ->
            DynamicTest.dynamicTest(message.name() + " -Dseed=" + seed,
                () -> checkWholeAndCut(schemaFile, message, new Random(seed)))));
    }

    private void checkWholeAndCut(final SchemaFile schemaFile, final Message message, final Random random)
    {
        final FrameSchema frames = SCHEMAS.get(schemaFile.name());
        final GeneratedCodec codec = new GeneratedCodec(schemaFile, message);
        for (int i = 0; i < TIMES; i++)
        {
            final int length = codec.write(buffer, 0, random).length();

            assertEquals(NONE, frames.check(Flow.of(message.semanticType()), frame(length), 0, length));
            final int cut = random.nextInt(length);
            assertNotEquals(NONE, frames.check(Flow.ANY, frame(cut), 0, cut), "cut to " + cut + " of " + length);
            assertEquals(FRAME_MALFORMED, frames.check(Flow.ANY, frame(length + 1), 0, length + 1));
        }
    }

    @Test
    void shouldAcceptMessagesOfEarlierAndLaterVersions()
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + CreateEncoder.BLOCK_LENGTH;
        new CreateEncoder().wrapAndApplyHeader(buffer, 0, header).requestSeq(1).seatsMax((short)2);

        header.version(1);
        assertEquals(NONE, FRAMES.check(FROM_PLAYER, frame(length), 0, length));
        header.version(2);
        assertEquals(FRAME_TRUNCATED, FRAMES.check(FROM_PLAYER, frame(length), 0, length));

        new LogoutEncoder().wrapAndApplyHeader(buffer, 0, header).clientNs(1);
        header.version(9).blockLength(LogoutEncoder.BLOCK_LENGTH + 3);
        final int longer = MessageHeaderEncoder.ENCODED_LENGTH + LogoutEncoder.BLOCK_LENGTH + 5;
        assertEquals(NONE, FRAMES.check(FROM_PLAYER, frame(longer), 0, longer));
    }

    @Test
    void shouldRefuseDataAboveTheLimitOfTheSchema()
    {
        final InputEncoder input = new InputEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + input.putPayload(new byte[4096], 0, 4096)
            .encodedLength();
        assertEquals(NONE, FRAMES.check(FROM_PLAYER, frame(length), 0, length));

        final int payload = MessageHeaderEncoder.ENCODED_LENGTH + InputEncoder.BLOCK_LENGTH;
        buffer.putShort(payload, (short)4097, LITTLE_ENDIAN);
        assertEquals(PAYLOAD_TOO_LARGE, FRAMES.check(FROM_PLAYER, frame(length + 1), 0, length + 1));
    }

    @Test
    void shouldRefuseTooManyEntriesEvenWithoutBytes()
    {
        final FindEncoder find = new FindEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        find.conditionsCount(6);
        final int group = MessageHeaderEncoder.ENCODED_LENGTH + FindEncoder.BLOCK_LENGTH;
        final int entries = group + FindEncoder.ConditionsEncoder.HEADER_SIZE;
        final int entryLength = FindEncoder.ConditionsEncoder.sbeBlockLength();

        buffer.putShort(group + Short.BYTES, (short)7, LITTLE_ENDIAN);
        final int length = entries + 7 * entryLength;
        assertEquals(CONDITIONS_TOO_MANY, FRAMES.check(FROM_PLAYER, frame(length), 0, length));
        buffer.putShort(group + Short.BYTES, (short)-1, LITTLE_ENDIAN);
        assertEquals(FRAME_TRUNCATED, FRAMES.check(FROM_PLAYER, frame(length), 0, length));
        buffer.putShort(group, (short)0, LITTLE_ENDIAN);
        assertEquals(FRAME_MALFORMED, FRAMES.check(FROM_PLAYER, frame(entries), 0, entries));
    }

    @Test
    void shouldRefuseMessagesThatTheReceiverDoesNotAccept()
    {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + LogoutEncoder.BLOCK_LENGTH;
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        new LogoutEncoder().wrapAndApplyHeader(buffer, 0, header).clientNs(1);

        assertEquals(TEMPLATE_UNKNOWN, FRAMES.check(Flow.of("session>game"), frame(length), 0, length));
        assertEquals(TEMPLATE_UNKNOWN, FRAMES.check(Flow.of("node>session"), frame(length), 0, length));
        header.templateId(CaptureBatchDecoder.TEMPLATE_ID);
        assertEquals(TEMPLATE_UNKNOWN, FRAMES.check(Flow.of("node>node"), frame(length), 0, length));
        header.templateId(0xFFFF);
        assertEquals(TEMPLATE_UNKNOWN, FRAMES.check(Flow.ANY, frame(length), 0, length));
        header.schemaId(1);
        assertEquals(SCHEMA_FOREIGN, FRAMES.check(Flow.ANY, frame(length), 0, length));
        assertEquals(FRAME_TRUNCATED, FRAMES.check(Flow.ANY, frame(0), 0, 0));
    }

    private UnsafeBuffer frame(final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }
}
