package io.muster.codecs.generator;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.frame.MessageVisitor;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import javax.tools.ToolProvider;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A message that is added to the schema is checked, routed and printed without any other change. */
class AddedMessageTest
{
    private static final int TEMPLATE_ID = 9_999;
    private static final String MESSAGE = """
        <sbe:message name="Wave" id="9999" semanticType="player>master" description="A greeting">
            <?client retry="request" reply="StatusSet"?>
            <field name="requestSeq" id="1" type="int64"/>
            <field name="reason" id="2" type="SeatReason"/>
            <data name="name" id="3" type="nameString"/>
        </sbe:message>
        """;

    @TempDir
    private Path directory;

    @Test
    void shouldCheckRouteAndPrintANewMessage() throws Exception
    {
        final Path root = Path.of(System.getProperty("muster.root", ".."));
        final String schema = Files.readString(root.resolve("codecs/src/main/sbe/muster.xml"));
        final Path grown = Files.writeString(directory.resolve("grown.xml"),
            schema.replaceAll("(?s)<sbe:message name=\"(?!StatusSet\").*?</sbe:message>", "")
            .replace("</sbe:messageSchema>", MESSAGE + "</sbe:messageSchema>"));
        final String className = FrameGenerator.generate(grown, directory);

        try (URLClassLoader loader = compiled(directory.resolve("io/muster/codecs/frame/" + className + ".java")))
        {
            final FrameSchema frames = (FrameSchema)loader.loadClass("io.muster.codecs.frame." + className)
                .getField("FRAMES").get(null);
            final UnsafeBuffer frame = wave("ann");
            final int length = frame.capacity();

            assertEquals(RefusalCode.NONE, frames.check(Flow.of("player>session,master"), frame, 0, length));
            assertTrue(Flow.of("player>master").admits(frames.flowOf(TEMPLATE_ID)));
            assertEquals(RefusalCode.FRAME_TRUNCATED, frames.check(Flow.ANY, frame, 0, length - 1));
            assertEquals(RefusalCode.NAME_TOO_LONG, frames.check(Flow.ANY, wave("n".repeat(33)), 0, length + 30));
            assertEquals(List.of("onMessage Wave", "onNumber requestSeq 7", "onChoice reason LEFT 1", "onText name",
                "onMessageEnd"), visited(frames, frame));
        }
    }

    private URLClassLoader compiled(final Path source) throws Exception
    {
        final int result = ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-d",
            directory.toString(), "-cp", System.getProperty("java.class.path"), source.toString());
        assertEquals(0, result);
        return new URLClassLoader(new URL[]{ directory.toUri().toURL() }, FrameSchema.class.getClassLoader());
    }

    private static UnsafeBuffer wave(final String name)
    {
        final int blockLength = Long.BYTES + 1;
        final int at = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[at + Short.BYTES + name.length()]);
        new MessageHeaderEncoder().wrap(buffer, 0).blockLength(blockLength).templateId(TEMPLATE_ID)
            .schemaId(MessageHeaderEncoder.SCHEMA_ID).version(MessageHeaderEncoder.SCHEMA_VERSION);
        buffer.putLong(MessageHeaderEncoder.ENCODED_LENGTH, 7, LITTLE_ENDIAN);
        buffer.putByte(at - 1, (byte)1);
        buffer.putShort(at, (short)name.length(), LITTLE_ENDIAN);
        buffer.putBytes(at + Short.BYTES, name.getBytes(StandardCharsets.US_ASCII));
        return buffer;
    }

    /** Returns the calls of the visitor with their text and number arguments. */
    private static List<String> visited(final FrameSchema frames, final UnsafeBuffer frame)
    {
        final List<String> calls = new ArrayList<>();
        final MessageVisitor visitor = (MessageVisitor)Proxy.newProxyInstance(
            MessageVisitor.class.getClassLoader(), new Class<?>[]{ MessageVisitor.class }, (proxy, method, values) ->
            {
                final StringBuilder call = new StringBuilder(method.getName());
                Arrays.stream(values == null ? new Object[0] : values)
                    .filter((it) -> it instanceof String || it instanceof Long)
                    .forEach((it) -> call.append(' ').append(it));
                return calls.add(call.toString()) ? null : null;
            });
        assertTrue(frames.visit(frame, 0, frame.capacity(), visitor));
        return calls;
    }
}
