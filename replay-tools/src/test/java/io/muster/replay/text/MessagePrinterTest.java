package io.muster.replay.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.codecs.CaptureWay;
import io.muster.codecs.FindDecoder;
import io.muster.codecs.FindEncoder;
import io.muster.codecs.GameInputEncoder;
import io.muster.codecs.GameStateEncoder;
import io.muster.codecs.GroupSizeEncodingEncoder;
import io.muster.codecs.InputEncoder;
import io.muster.codecs.InstanceRecordDecoder;
import io.muster.codecs.JoinEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RecordsFoundDecoder;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.codecs.UserRequestEncoder;
import io.muster.codecs.WelcomeEncoder;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class MessagePrinterTest
{
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1024]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private MessagePrinter written;

    private String text(final int length, final boolean isJson)
    {
        final StringBuilder text = new StringBuilder();
        written = new MessagePrinter(text, isJson);
        written.print(buffer, 0, length);
        return text.toString();
    }

    private JsonNode json(final int length) throws IOException
    {
        return new ObjectMapper().readTree(text(length, true));
    }

    private int registerNode()
    {
        final RegisterNodeEncoder message = new RegisterNodeEncoder().wrapAndApplyHeader(buffer, 0, header)
            .capacity(100).tcpPort(0).webSocketPort(0).kind(NodeKind.GAME)
            .featureLevel(4).build("0.1.0");
        message.gameTypesCount(2)
            .next().gameType("arena").seatsMin((short)2).seatsMax((short)8).startTimeoutMs(0)
            .next().gameType("chess").seatsMin((short)2).seatsMax((short)2).startTimeoutMs(0);
        message.eventEndpoint("localhost:1").playEndpoint("a \"b\"").playerHost("").webSocketUrl("");
        return MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength();
    }

    /** Anyone who has a key can log in as that player until it expires, and dumps are passed on. */
    @Test
    void shouldNotShowKeys()
    {
        final WelcomeEncoder message = new WelcomeEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(7).putKey(new byte[]{(byte)0xAB, (byte)0xCD, (byte)0xEF}, 0, 3);

        final String text = text(MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength(), false);
        assertTrue(text.contains("key=hidden-3-bytes"), text);
        assertFalse(text.contains("abcdef"), text);
    }

    @Test
    void shouldPrintAMessageAsText()
    {
        assertEquals("RegisterNode capacity=100 tcpPort=0 webSocketPort=0 kind=GAME featureLevel=4" +
            " build=0.1.0 savedIncarnation=0 gameTypes=[(gameType=arena" +
            " seatsMin=2 seatsMax=8 startTimeoutMs=0), (gameType=chess seatsMin=2 seatsMax=2 startTimeoutMs=0)]" +
            " eventEndpoint=localhost:1" +
            " playEndpoint=\"a \\\"b\\\"\" playerHost=\"\" webSocketUrl=\"\"", text(registerNode(), false));
    }

    private int input(final byte... payload)
    {
        return new GameInputEncoder().wrapAndApplyHeader(buffer, 0, header).putPayload(payload, 0, payload.length)
            .limit();
    }

    @Test
    void shouldPrintAPayloadThatIsTextInQuotes() throws IOException
    {
        final String move = "{\"to\":\"Z\u00fcrich\"}\n";
        final byte[] bytes = move.getBytes(StandardCharsets.UTF_8);

        assertTrue(text(input(bytes), false).endsWith(" payload=\"{\\\"to\\\":\\\"Z\u00fcrich\\\"}\\n\""));
        assertEquals(move, json(input(bytes)).path("payloadText").asText());
        assertEquals(HexFormat.of().formatHex(bytes), json(input(bytes)).path("payload").asText());
        assertTrue(text(input((byte)'1', (byte)'2'), false).endsWith(" payload=\"12\""), "not to be read as digits");
    }

    @Test
    void shouldPrintControlCharactersAndInvalidUtf8AsDigits() throws IOException
    {
        assertTrue(text(input((byte)0x1B, (byte)'c'), false).endsWith(" payload=1b63"));
        assertTrue(text(input((byte)'a', (byte)0xC3), false).endsWith(" payload=61c3"));
        assertFalse(json(input((byte)'a', (byte)0)).has("payloadText"));
    }

    @Test
    void shouldPrintTheSameAsJson() throws IOException
    {
        final JsonNode json = json(registerNode());

        assertEquals("RegisterNode", json.path("type").asText());
        assertEquals("chess", json.path("gameTypes").path(1).path("gameType").asText());
        assertEquals("a \"b\"", json.path("playEndpoint").asText());
    }

    @Test
    void shouldRecordTheUserOfAMessage()
    {
        final UserEnterEncoder message = new UserEnterEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(1).clientId(2).userId(77).eventSeq(0).name("Zoë");

        assertTrue(text(MessageHeaderEncoder.ENCODED_LENGTH + message.encodedLength(), false).endsWith(" name=Zoë"));
        assertEquals(77, written.userId());
        assertEquals("Zoë", written.name());
        assertEquals(0, written.instanceId());
    }

    @Test
    void shouldPrintEveryMessageOfTheSchemaAsJson() throws IOException
    {
        int messages = 0;
        for (int templateId = 0; templateId < 1_000; templateId++)
        {
            final String name = FRAMES.nameOf(templateId);
            if (name != null)
            {
                messages++;
                putEmptyMessage(templateId);
                assertEquals(name, json(buffer.capacity()).path("type").asText());
                assertTrue(text(buffer.capacity(), false).startsWith(name));
            }
        }
        assertTrue(messages > 70, "the schema has " + messages);
    }

    /** Writes zeros, and as many empty groups as the message has. A later version may have longer blocks. */
    private void putEmptyMessage(final int templateId)
    {
        final int blockLength = 900;
        buffer.setMemory(0, buffer.capacity(), (byte)0);
        header.wrap(buffer, 0).blockLength(blockLength).templateId(templateId)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(MessageHeaderEncoder.SCHEMA_VERSION + 1);
        int group = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        for (int groups = 0; groups < 5 && !FRAMES.isWhole(buffer, 0, buffer.capacity()); groups++)
        {
            buffer.putShort(group, (short)blockLength);
            group += GroupSizeEncodingEncoder.ENCODED_LENGTH;
        }
    }

    @Test
    void shouldPrintANestedMessage() throws IOException
    {
        final UnsafeBuffer player = new UnsafeBuffer(new byte[128]);
        final JoinEncoder join = new JoinEncoder().wrapAndApplyHeader(player, 0, header)
            .requestSeq(3).instanceId(44).putJoinData(new byte[]{1}, 0, 1);
        final UserRequestEncoder request = new UserRequestEncoder().wrapAndApplyHeader(buffer, 0, header)
            .userId(7).requestSeq(3).ackedEventSeq(0)
            .putMessage(player, 0, MessageHeaderEncoder.ENCODED_LENGTH + join.encodedLength());
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + request.encodedLength();

        assertEquals(
            "UserRequest userId=7 requestSeq=3 ackedEventSeq=0 " +
            "message=(Join requestSeq=3 instanceId=44 joinData=01)",
            text(length, false));
        assertEquals("UserRequest", written.type());
        assertTrue(written.namesInstance(44));
        assertEquals("Join", json(length).path("message").path("type").asText());
    }

    /** Fields that an older build did not write are neither read nor printed. */
    @Test
    void shouldLeaveOutFieldsThatAnOlderBuildDidNotWrite() throws IOException
    {
        header.wrap(buffer, 0).blockLength(InstanceRecordDecoder.attributesSetEncodingOffset())
            .templateId(InstanceRecordDecoder.TEMPLATE_ID).schemaId(MessageHeaderEncoder.SCHEMA_ID).version(0);
        final JsonNode json = json(
            MessageHeaderEncoder.ENCODED_LENGTH + InstanceRecordDecoder.attributesSetEncodingOffset());

        assertTrue(json.has("seatsFree"), json::toString);
        assertFalse(json.has("tags"), json::toString);

        final int length = MessageHeaderEncoder.ENCODED_LENGTH + FindDecoder.BLOCK_LENGTH;
        new FindEncoder().wrapAndApplyHeader(buffer, 0, header).queryId(9).gameType("arena").instancesMax((short)1);
        header.version(0);
        buffer.setMemory(length, 16, (byte)-1);
        assertEquals(9, json(length).path("queryId").asLong());
    }

    @Test
    void shouldNameTheRefusedFrameOfAPlayerByItsHeader()
    {
        new InputEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final StringBuilder text = new StringBuilder();

        new MessagePrinter(text, false).print(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH, CaptureWay.FROM_PLAYER);

        assertEquals("refused Input", text.substring(0, text.lastIndexOf(" ")));
    }

    @Test
    void shouldPrintBytesThatAreNoMessage() throws IOException
    {
        assertEquals("malformed 0000", text(2, false));
        assertEquals("malformed", json(40).path("type").asText());
        final int length = registerNode();
        assertEquals("malformed", json(length - 3).path("type").asText());
    }

    /** Wrong lengths and counts cost neither memory nor time, and nothing after the message is read. */
    @Test
    void shouldCheckLengthsAndCounts() throws IOException
    {
        buffer.setMemory(0, buffer.capacity(), (byte)0);
        header.wrap(buffer, 0).blockLength(0).templateId(RecordsFoundDecoder.TEMPLATE_ID)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(MessageHeaderEncoder.SCHEMA_VERSION);
        for (int i = MessageHeaderEncoder.ENCODED_LENGTH; i < buffer.capacity(); i += 4)
        {
            buffer.putInt(i, 0xFFFF_0000);
        }
        assertEquals("malformed", json(buffer.capacity()).path("type").asText());

        assertEquals("malformed", json(registerNode() - 1).path("type").asText());
        final FindEncoder find = new FindEncoder().wrapAndApplyHeader(buffer, 0, header).gameType("arena");
        find.conditionsCount(1).next().field(-1L);
        assertEquals("18446744073709551615", json(MessageHeaderEncoder.ENCODED_LENGTH + find.encodedLength())
            .path("conditions").path(0).path("field").asText());
        for (final int stateBytes : new int[]{-1, Integer.MAX_VALUE, Integer.MIN_VALUE, 1})
        {
            final GameStateEncoder message = new GameStateEncoder().wrapAndApplyHeader(buffer, 0, header);
            message.attributesCount(0);
            buffer.putInt(message.limit(), stateBytes);
            assertEquals("malformed", json(message.limit() + Integer.BYTES).path("type").asText());
        }
    }

    @Test
    void shouldPrintARetiredMessageOnlyIfItIsWholeAndOfSchema1() throws IOException
    {
        header.wrap(buffer, 0).blockLength(24).templateId(54).schemaId(MessageHeaderEncoder.SCHEMA_ID).version(1);
        buffer.putByte(8, (byte)7);

        assertEquals("JoinInstance userId=7 requestSeq=0 instanceId=0", text(32, false));
        assertEquals("malformed", json(31).path("type").asText());
        assertEquals("malformed", json(33).path("type").asText());
        header.version(2);
        assertEquals("malformed", json(32).path("type").asText());

        // InstancesFound, whose group claims more entries than the frame has.
        header.blockLength(16).templateId(121).version(1);
        buffer.putBytes(24, new byte[]{10, 0, 2, 0});
        assertEquals("malformed", json(38).path("type").asText());
        assertEquals(2, json(48).path("instances").size());
    }

    @Test
    void shouldPrintAMessageOfALaterBuildAsUnknown() throws IOException
    {
        header.wrap(buffer, 0).blockLength(1).templateId(999).schemaId(MessageHeaderEncoder.SCHEMA_ID).version(99);
        buffer.putByte(8, (byte)7);

        assertEquals("unknown templateId=999 version=99 bytes=0100e70385036300" + "07", text(9, false));
        assertEquals(999, json(9).path("templateId").asInt());
        header.version(MessageHeaderEncoder.SCHEMA_VERSION);
        assertEquals("malformed", json(9).path("type").asText());
    }
}
