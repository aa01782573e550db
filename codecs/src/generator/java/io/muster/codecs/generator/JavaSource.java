package io.muster.codecs.generator;

import uk.co.real_logic.sbe.generation.java.JavaUtil;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import static io.muster.codecs.generator.PlayerProtocol.constantOf;
import static io.muster.codecs.generator.SchemaModel.capitalised;

/** Generates the requests and replies of the Java SDK, its dispatcher, and the classes of refusals. */
final class JavaSource
{
    static final String PACKAGE = "io.muster.codecs.player";

    private JavaSource()
    {
    }

    /** Returns the source of each class by its name. */
    static Map<String, String> of(final PlayerProtocol protocol)
    {
        return Map.of(
            "Messages", file("The requests of players, and their replies")
            .braces("public interface Messages", (out) -> messages(out, protocol)).toString(),
            "PlayerDispatcher", file("A switch that passes each message for a player to its handler")
            .braces("public final class PlayerDispatcher", (out) -> dispatcher(out, protocol)).toString(),
            "RefusalClass", file("The classes and marks of refusal codes")
            .braces("public enum RefusalClass", (out) -> classes(out, protocol.rules())).toString());
    }

    private static SourceWriter file(final String summary)
    {
        return new SourceWriter().line("package %s;\n", PACKAGE)
            .line("import io.muster.codecs.*;\nimport org.agrona.*;\nimport java.util.*;\nimport java.util.function.*;")
            .line("\n/** %s. Generated from the schema. */", summary);
    }

    private static void classes(final SourceWriter out, final ClientRules rules)
    {
        rules.codesByClass().forEach((name, codes) -> out.line("%s(%s),", constantOf(name),
            codes.stream().map("RefusalCode."::concat).collect(Collectors.joining(", "))));
        out.line(";").line("private final List<RefusalCode> codes;")
            .line("RefusalClass(RefusalCode... codes) { this.codes = Arrays.asList(codes); }")
            .line("public boolean has(RefusalCode code) { return codes.contains(code); }");
    }

    private static void dispatcher(final SourceWriter out, final PlayerProtocol protocol)
    {
        final List<SchemaModel.Message> received =
            protocol.messages().stream().filter((it) -> it.flow().matches(".*>.*player.*")).toList();
        out.line("private final MessageHeaderDecoder header = new MessageHeaderDecoder();");
        received.forEach((it) -> out.line("private %sDecoder in%1$s; private Consumer<%1$sDecoder> on%1$s;", it.name())
            .line("public void on%s(Consumer<%1$sDecoder> to) { on%1$s = to; in%1$s = new %1$sDecoder(); }",
            it.name()));
        out.line("/** Returns false if the message has no handler. Allocates nothing. */");
        out.braces("public boolean dispatch(int templateId, DirectBuffer frame)", (body) ->
            body.braces("switch (templateId)", (cases) -> received.forEach((it) -> cases
            .line("case %d: if (on%s == null) return false;", it.templateId(), it.name())
            .line("    on%s.accept(in%1$s.wrapAndApplyHeader(frame, 0, header)); return true;", it.name())))
            .line("return false;"));
        out.line("/** Returns the rule of a request that has this reply, or null. */");
        out.braces("public static RetryRule ruleOfReply(int templateId)", (body) ->
            body.braces("switch (templateId)", (cases) -> protocol.replies().forEach((name, retry) ->
            cases.line("case %sDecoder.TEMPLATE_ID: return RetryRule.%s;", name, constantOf(retry))))
            .line("return null;"));
    }

    private static void messages(final SourceWriter out, final PlayerProtocol protocol)
    {
        protocol.requests().forEach((name, rule) -> out.braces("final class %s implements %sRequest<%s>".formatted(
            name, rule.isPlain() ? "Plain" : "Player", rule.replies().get(0)), (body) ->
            setters(declared(body, name, rule), name, name + "Encoder", protocol.message(name).block(),
            rule.filled())));
        protocol.replies().keySet()
            .forEach((name) -> getters(out, name, name + "Decoder", protocol.message(name).block()));
    }

    private static SourceWriter declared(final SourceWriter out, final String name, final ClientRules.Rule rule)
    {
        final String reply = rule.replies().get(0);
        final String unknownAfter = rule.unknownAfter() == null ? "null" : "RefusalCode." + rule.unknownAfter();
        final String writeId = rule.retry().equals("write") ? ".writer(writer).number(number)" : "";
        return out.line("public Declaration declaration() { return new Declaration(%sEncoder.TEMPLATE_ID,", name)
            .line("    %sDecoder.TEMPLATE_ID, RetryRule.%s, %s); }", reply, constantOf(rule.retry()), unknownAfter)
            .line("public %s decodeReply(DirectBuffer frame) { return new %1$s(", reply)
            .line("    new %sDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder())); }", reply)
            .line("public int encode(MutableDirectBuffer buffer, long writer, long number) { return write(")
            .line("    new %sEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()))", name)
            .line("    %s.limit(); }", writeId);
    }

    /** A request has setters and a reply getters, since a constructor or a record would change with a new field. */
    private static void setters(
        final SourceWriter out, final String name, final String encoder, final SchemaModel.Block block,
        final List<String> filled)
    {
        final List<Member> members = membersOf(block).stream().filter((it) -> !filled.contains(it.name)).toList();
        members.forEach((it) -> out.line("private %s %s%s;", it.type, it.name, it.initial).line(
            "public %s %s(%s value) { this.%2$s = Objects.requireNonNull(value); return this; }",
            name, it.name, it.type));
        out.braces("private %s write(%1$s out)".formatted(encoder), (body) ->
        {
            members.forEach((it) -> body.line(it.write, it.name));
            body.line("return out;");
        });
        block.groups().forEach((it) -> out.braces("public static final class " + entryOf(it), (body) ->
            setters(body, entryOf(it), encoder + "." + capitalised(it.name()) + "Encoder", it.block(), List.of())));
    }

    private static void getters(
        final SourceWriter out, final String name, final String decoder, final SchemaModel.Block block)
    {
        out.braces("public static final class " + name, (body) ->
        {
            membersOf(block).forEach((it) ->
                body.line("private final %s %s; public %1$s %2$s() { return %2$s; }", it.type, it.name));
            body.braces("public %s(%s in)".formatted(name, decoder), (reads) ->
                membersOf(block).forEach((it) -> reads.line("this.%1$s = " + it.read + ";", it.name)));
            block.groups().forEach((it) ->
                getters(body, entryOf(it), decoder + "." + capitalised(it.name()) + "Decoder", it.block()));
        });
    }

    /** A field, a group or data. {@code write} and {@code read} are formats that take the name. */
    private record Member(String name, String type, String initial, String write, String read)
    {
    }

    private static List<Member> membersOf(final SchemaModel.Block block)
    {
        final List<Member> members = new ArrayList<>(block.fields().stream().map(JavaSource::memberOf).toList());
        block.groups().forEach((it) -> members.add(new Member(it.name(), "List<" + entryOf(it) + ">", " = List.of()",
            "{ var group = out.%sCount(this.%1$s.size()); this.%1$s.forEach((it) -> it.write(group.next())); }",
            "Fields.list(in.%s(), " + entryOf(it) + "::new)")));
        for (final SchemaModel.Data data : block.data())
        {
            final String limit = ", " + data.bytesMax() + ", \"%1$s\")";
            members.add(data.content() == SchemaModel.Content.TEXT ?
                new Member(data.name(), "String", " = \"\"", "out.%s(Fields.within(this.%1$s" + limit + ");",
                "in.%s()") :
                new Member(data.name(), "byte[]", " = {}",
                "out.put" + capitalised(data.name()) + "(this.%s, 0, Fields.within(this.%1$s.length" + limit + ");",
                "Fields.bytes(in::wrap" + capitalised(data.name()) + ")"));
        }
        return members;
    }

    private static Member memberOf(final SchemaModel.Field field)
    {
        final String name = field.name();
        final String type = PlayerProtocol.typeOf(field);
        final String primitive = JavaUtil.javaTypeName(field.primitiveType());
        final int bytes = field.type().encodedLength();
        if (!field.values().isEmpty())
        {
            return type.equals(PlayerProtocol.BOOLEAN) ?
                new Member(name, "boolean", "", "out.%s(this.%1$s ? BooleanType.TRUE : BooleanType.FALSE);",
                "in.%s() == BooleanType.TRUE") :
                new Member(name, type, "", "if (this.%s != null) out.%1$s(this.%1$s);", "in.%s()");
        }
        if (type.equals(PlayerProtocol.KEYWORD))
        {
            return new Member(name, "String", " = \"\"", "out.%s(this.%1$s.isEmpty() ? 0 : Keyword.of(this.%1$s));",
                "in.%s() != in.%1$sNullValue() && Keyword.isKeyword(in.%1$s()) ? Keyword.text(in.%1$s()) : \"\"");
        }
        return switch (field.primitiveType())
        {
            case CHAR -> new Member(name, "String", " = \"\"",
                "out.%s(Fields.within(this.%1$s, " + bytes + ", \"%1$s\"));", "in.%s()");
            case UINT8, UINT16 -> new Member(name, "int", "", "out.%s((" + primitive + ")Fields.within(this.%1$s, " +
                ((1 << Byte.SIZE * bytes) - 1) + ", \"%1$s\"));", "in.%s()");
            default -> new Member(name, primitive, "", "out.%s(this.%1$s);", "in.%s()");
        };
    }

    private static String entryOf(final SchemaModel.Group group)
    {
        return capitalised(group.name()) + "Entry";
    }
}
