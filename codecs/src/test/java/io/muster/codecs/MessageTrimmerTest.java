package io.muster.codecs;

import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.MessageTrimmer;
import io.muster.codecs.frame.MessageVisitor;
import io.muster.codecs.match.PlayerAttributes;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import uk.co.real_logic.sbe.xml.Message;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Converts each message to each earlier version. The frame check knows how long a message of that version is. It fails
 * if a new group or data is not the last one of its message, because an earlier build would misread that message.
 */
class MessageTrimmerTest
{
    private static final int TIMES = 20;
    /** Records of captures, which only tools read. */
    private static final String JOURNAL = "game>game";
    private static final int HEADER = MessageHeaderEncoder.ENCODED_LENGTH;

    private final MutableDirectBuffer buffer = new ExpandableArrayBuffer(1 << 16);

    @TestFactory
    Stream<DynamicTest> shouldConvertEachMessageToEachVersion()
    {
        final long seed = Long.getLong("seed", 1);
        final SchemaFile schema = SchemaFile.of("muster");
        return schema.messages().stream().filter((message) -> !message.semanticType().equals(JOURNAL))
            .map((message) -> DynamicTest.dynamicTest(
                message.name() + " -Dseed=" + seed, () -> convert(schema, message, new Random(seed))));
    }

    private void convert(final SchemaFile schema, final Message message, final Random random)
    {
        final GeneratedCodec codec = new GeneratedCodec(schema, message);
        for (int i = 0; i < TIMES; i++)
        {
            final int length = codec.write(buffer, 0, random).length();
            final UnsafeBuffer original = copy(length);
            assertEquals(original, trimmed(original, MessageHeaderEncoder.SCHEMA_VERSION));
            for (int version = message.sinceVersion(); version < MessageHeaderEncoder.SCHEMA_VERSION; version++)
            {
                final UnsafeBuffer earlier = trimmed(original, version);
                assertEquals(version, earlier.getShort(MessageHeaderEncoder.versionEncodingOffset(), LITTLE_ENDIAN));
                assertPartOf(fields(original), fields(earlier));
            }
        }
    }

    private UnsafeBuffer copy(final int length)
    {
        final byte[] bytes = new byte[length];
        buffer.getBytes(0, bytes);
        return new UnsafeBuffer(bytes);
    }

    private static UnsafeBuffer trimmed(final UnsafeBuffer message, final int version)
    {
        final UnsafeBuffer result = new UnsafeBuffer(new byte[message.capacity()]);
        final int length = new MessageTrimmer(FRAMES, version).trim(message, 0, message.capacity(), result, 0);
        return new UnsafeBuffer(result, 0, length);
    }

    private static void assertPartOf(final List<String> all, final List<String> some)
    {
        final Iterator<String> rest = all.iterator();
        some.forEach((field) ->
        {
            boolean isFound = false;
            while (!isFound && rest.hasNext())
            {
                isFound = rest.next().equals(field);
            }
            assertTrue(isFound, () -> field + " of " + some + " is not in " + all);
        });
    }

    /** Returns the calls of a visitor, which accepts only whole messages. */
    private static List<String> fields(final UnsafeBuffer message)
    {
        final List<String> calls = new ArrayList<>();
        final MessageVisitor visitor = (MessageVisitor)Proxy.newProxyInstance(
            MessageVisitor.class.getClassLoader(), new Class<?>[]{ MessageVisitor.class }, (proxy, method, values) ->
            {
                final StringBuilder call = new StringBuilder(method.getName());
                Arrays.stream(values == null ? new Object[0] : values)
                    .filter((it) -> it instanceof String || it instanceof Long).forEach(call::append);
                calls.add(call.toString());
                return null;
            });
        assertTrue(FRAMES.visit(message, 0, message.capacity(), visitor));
        return calls;
    }

    /** An earlier build refuses a message that it does not know, wherever it is. */
    @Test
    void shouldMakeMessagesOfLaterVersionsUnknown()
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final UnsafeBuffer resync = new UnsafeBuffer(new byte[HEADER + ResyncEncoder.BLOCK_LENGTH]);
        new ResyncEncoder().wrapAndApplyHeader(resync, 0, header).eventSeq(1).requestSeq(2);
        final UserRequestEncoder request = new UserRequestEncoder().wrapAndApplyHeader(buffer, 0, header);
        request.userId(7).putMessage(resync, 0, resync.capacity());

        final UnsafeBuffer converted = trimmed(copy(HEADER + request.encodedLength()), 2);
        assertTrue(FRAMES.isWhole(converted, 0, converted.capacity()));
        final UnsafeBuffer later = trimmed(resync, 1);

        assertEquals(0, later.getShort(MessageHeaderEncoder.templateIdEncodingOffset(), LITTLE_ENDIAN));
        assertEquals(RefusalCode.TEMPLATE_UNKNOWN,
            FRAMES.check(Flow.ANY, later, 0, later.capacity()));
    }

    /** An earlier build stores and forwards these bytes as they came, so they are part of its digest. */
    @Test
    void shouldLeaveTheAttributesOfAPlayerAsTheyAre()
    {
        final DirectBuffer attributes = new PlayerAttributes().number("skill", 7).encode();
        final int length = new BackfillSeatEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .region("").putAttributes(attributes, 0, attributes.capacity()).limit();

        final UnsafeBuffer converted = trimmed(copy(length), 4);

        assertEquals(0, attributes.compareTo(
            new UnsafeBuffer(converted, converted.capacity() - attributes.capacity(), attributes.capacity())));
    }

    @Test
    void shouldLeaveTheTicketOfAnOfferAsItIs()
    {
        final DirectBuffer ticket = new PlayerAttributes().number("skill", 7).encode();
        final int length = new OfferSeatEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .name("").putJoinData(new byte[0], 0, 0).putTicket(ticket, 0, ticket.capacity()).limit();

        final UnsafeBuffer converted = trimmed(copy(length), 5);

        assertEquals(5, new MessageHeaderDecoder().wrap(converted, 0).version());
        assertEquals(0, ticket.compareTo(
            new UnsafeBuffer(converted, converted.capacity() - ticket.capacity(), ticket.capacity())));
    }

    /** The earlier build refuses such a request, so a repaired one would give the replicas different results. */
    @Test
    void shouldNotRepairTheLengthOfAnEmptyGroup()
    {
        final SubmitPartyTicketEncoder request =
            new SubmitPartyTicketEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        request.queuesCount(0);
        buffer.putShort(HEADER + SubmitPartyTicketEncoder.BLOCK_LENGTH, (short)1, LITTLE_ENDIAN);

        assertEquals(copy(request.limit()), trimmed(copy(request.limit()), 5));
    }

    /** The next build may append fields, groups and data to any message. */
    @Test
    void shouldDropThePartsOfAnUnknownVersionAndKeepMalformedMessages()
    {
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int known = HEADER + LogoutEncoder.BLOCK_LENGTH;
        new LogoutEncoder().wrapAndApplyHeader(buffer, 0, header).clientNs(1);
        final UnsafeBuffer expected = copy(known);
        header.version(9).blockLength(LogoutEncoder.BLOCK_LENGTH + 3);
        assertEquals(expected, trimmed(copy(known + 5), MessageHeaderEncoder.SCHEMA_VERSION));

        header.blockLength(LogoutEncoder.BLOCK_LENGTH - 1);
        final UnsafeBuffer malformed = copy(known);
        assertEquals(malformed, trimmed(malformed, MessageHeaderEncoder.SCHEMA_VERSION));
    }
}
