package io.muster.codecs.generator;

import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.player.PlainRequest;
import io.muster.codecs.player.PlayerRequest;
import io.muster.codecs.player.RetryRule;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import uk.co.real_logic.sbe.SbeTool;
import uk.co.real_logic.sbe.ir.Ir;

import javax.tools.ToolProvider;
import javax.xml.transform.stream.StreamSource;
import javax.xml.validation.SchemaFactory;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A request that is added to a copy of the schema reaches each SDK with its rule and its typed reply. */
class AddedRequestTest
{
    private static final Path SCHEMA = Path.of(System.getProperty("muster.root"), "codecs/src/main/sbe/muster.xml");

    @TempDir
    private static Path directory;
    private static String grown;
    private static PlayerProtocol protocol;
    private static URLClassLoader loader;

    /** The copy keeps only the first messages, which makes the generators quick. */
    @BeforeAll
    static void generate() throws Exception
    {
        final String schema = Files.readString(SCHEMA);
        grown = schema.substring(0, schema.indexOf("<sbe:message name=\"Closing\"")) +
            pair("Wave", 9_000, "master", "request", "requestSeq", "requestSeq eventSeq") +
            pair("Peek", 9_002, "replica", "query", "queryId position userId nodeId", "queryId position") +
            pair("Knock", 9_004, "world", "call", "callId attempt", "callId gems coins dueMs") +
            pair("Carve", 9_006, "world", "write", "callId attempt writer number", "callId") + "</sbe:messageSchema>";
        final Path file = Files.writeString(directory.resolve("grown.xml"), grown);
        final Ir ir = FrameGenerator.read(file);
        protocol = PlayerProtocol.of(SchemaModel.of(ir), ClientRules.read(file));
        SbeTool.generate(ir, directory.toString(), "Java");
        compileJava();
    }

    @AfterAll
    static void close() throws Exception
    {
        loader.close();
    }

    @ParameterizedTest
    @CsvSource({ "Wave, 9000, REQUEST", "Peek, 9002, QUERY", "Knock, 9004, CALL", "Carve, 9006, WRITE" })
    void shouldEncodeDispatchAndDecodeInJava(final String name, final int id, final RetryRule rule) throws Exception
    {
        final Class<?> type = loader.loadClass("grown.Messages$" + name);
        final PlainRequest<?> request =
            (PlainRequest<?>)type.getMethod("mood", String.class).invoke(type.getConstructor().newInstance(), "glad");
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[64]);
        final long mood = frame.getLong(request.encode(frame, 5, 6) - Long.BYTES, LITTLE_ENDIAN);
        final int replyBytes = protocol.message(name + "Done").block().lengthIn(protocol.version());
        new MessageHeaderEncoder().wrap(frame, 0).templateId(id + 1).blockLength(replyBytes);
        frame.putLong(MessageHeaderEncoder.ENCODED_LENGTH + replyBytes - Long.BYTES, mood, LITTLE_ENDIAN);
        final Object reply = request.decodeReply(frame);

        assertEquals(new PlayerRequest.Declaration(id, id + 1, rule, null), request.declaration());
        assertEquals("glad", reply.getClass().getMethod("mood").invoke(reply));
        assertEquals(rule,
            loader.loadClass("grown.PlayerDispatcher").getMethod("ruleOfReply", int.class).invoke(null, id + 1));
    }

    @ParameterizedTest
    @CsvSource({ "Wave, 9001, request", "Peek, 9003, query", "Knock, 9005, call", "Carve, 9007, write" })
    void shouldDeclareRuleAndReplyInTypeScriptAndCSharp(final String name, final int replyId, final String rule)
    {
        final String typeScript = TypeScriptSource.of(protocol);
        final String cSharp = CSharpSource.of(protocol);

        assertHas(typeScript, "interface PlainReplies [^}]* %s: '%1$sDone';", name);
        assertHas(typeScript, " %s: [^\n]*, '%s', 7, %d],", name, rule, replyId);
        assertHas(cSharp, "class %s : [^\n]*IPlainRequest<%1$sDone>[^(]* RetryRule.(?i)%s;", name, rule);
        assertHas(cSharp, "%d => new %sDone", replyId, name);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        <?client retry="call" | <?other retry="call"          | Knock needs <?client retry=
        retry="call"          | retry="often"                 | Knock needs a retry rule of
        retry="call"          | retry="call" plane="false"    | Knock may declare only
        retry="call"          | retry="call" plain=false      | Knock may declare only
        retry="call"          | retry="call" plain="no"       | Knock may have only plain="false"
        retry="call"          | retry="call" unknownAfter="X" | Knock has unknownAfter
        retry="request"       | retry="none"                  | Wave must have the rule request
        retry="query"         | retry="call"                  | Peek must have the rule query
        retry="write"         | retry="call"                  | Carve must have the rule write
        name="attempt"        | name="trial"                  | Knock must begin with the fields [callId, attempt]
        name="attempt"        | name="queryId"                | Knock needs the type int64 for queryId
        name="mood"           | name="message"                | WaveDone needs another name for message
        name="host"           | name="length"                 | SessionNodes needs another name for length
        reply="KnockDone"     | reply="Knock"                 | Knock has a reply that no player receives
        reply="KnockDone"     | reply="WaveDone"              | Knock needs one reply, which begins with
        reply="KnockDone"     | reply="KnockDone CarveDone"   | Knock needs one reply
        <?client class        | <?other class                 | NONE needs <?client class=
        class="final"         | class="fatal"                 | NONE needs a class of
        class="final"         | class="final temporary"       | NONE is final, so
        marks="ends-key"      | marks="ends-all"              | KEY_EXPIRED may have only the marks
        """)
    void shouldRefuseAWrongDeclaration(final String right, final String wrong, final String error) throws Exception
    {
        final Path file = Files.writeString(directory.resolve("wrong.xml"), grown.replace(right, wrong));

        final String message = assertThrows(IllegalArgumentException.class, () -> ClientRules.read(file)).getMessage();

        assertTrue(message.startsWith(error), message);
    }

    @Test
    void shouldTakeNoPluralForAUnitOfTime()
    {
        assertHas(TypeScriptSource.of(protocol), " gems: string, coins: string, dueMs: number,");
    }

    /** Users may run SBE's tool with {@code sbe.validation.xsd}. */
    @Test
    void shouldKeepTheSchemaValidForTheXsdOfSbe()
    {
        assertDoesNotThrow(() -> SchemaFactory.newDefaultInstance().newSchema(SbeTool.class.getResource("/fpl/sbe.xsd"))
            .newValidator().validate(new StreamSource(SCHEMA.toFile())));
    }

    private static void assertHas(final String source, final String format, final Object... values)
    {
        final String pattern = String.format(Locale.ROOT, format, values);
        assertTrue(source.matches("(?s).*" + pattern + ".*"), pattern);
    }

    /** The classes get another package, since the class path has those of the real schema. */
    private static void compileJava() throws Exception
    {
        final List<String> arguments = new ArrayList<>(
            List.of("-proc:none", "-d", directory.toString(), "-cp", System.getProperty("java.class.path")));
        for (final Map.Entry<String, String> source : JavaSource.of(protocol).entrySet())
        {
            arguments.add(Files.writeString(directory.resolve(source.getKey() + ".java"),
                source.getValue().replaceFirst("package (.*);", "package grown; import $1.*;")).toString());
        }
        protocol.requests().keySet().stream().flatMap((it) -> Stream.of(it + "Encoder", it + "Decoder",
            it + "DoneEncoder", it + "DoneDecoder"))
            .forEach((it) -> arguments.add(directory.resolve("io/muster/codecs/" + it + ".java").toString()));
        assertEquals(0, ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)));
        loader = new URLClassLoader(new URL[]{ directory.toUri().toURL() }, PlainRequest.class.getClassLoader());
    }

    private static String pair(
        final String name, final int id, final String to, final String rule, final String head, final String replyHead)
    {
        return String.format(Locale.ROOT, """
            <sbe:message name="%s" id="%d" semanticType="player>%s" sinceVersion="7">
                <?client retry="%s" reply="%1$sDone"?>%s
            </sbe:message>
            <sbe:message name="%1$sDone" id="%d" semanticType="%3$s>player" sinceVersion="7">%s</sbe:message>
            """, name, id, to, rule, fields(head), id + 1, fields(replyHead));
    }

    private static String fields(final String head)
    {
        final List<String> names = List.of((head + " mood").split(" "));
        final Map<String, String> types = Map.of("attempt", "uint8", "nodeId", "int32", "mood", "Keyword");
        return String.join("", names.stream().map((it) -> String.format(Locale.ROOT,
            "<field name=\"%s\" id=\"%d\" type=\"%s\"/>",
            it, names.indexOf(it) + 1, types.getOrDefault(it, "int64"))).toList());
    }
}
