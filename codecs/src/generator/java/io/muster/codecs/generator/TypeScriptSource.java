package io.muster.codecs.generator;

import uk.co.real_logic.sbe.ir.Token;

import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Generates the types and the layouts of the messages for the TypeScript SDK, whose codec follows the layouts. */
final class TypeScriptSource
{
    /** The 64-bit fields that stay below 2^53, and so are numbers. The others, such as ids, are decimal strings. */
    private static final Pattern NUMBER = Pattern.compile(".*(Seq|Ms|Ns|Number|Version|Epoch)|" +
        "number|version|revision|tick|position|callId|queryId|amount|last|seen|reached|missed");

    /** Many messages have these fields. A constant for each field makes the bundle smaller, also after gzip. */
    private static final List<String> COMMON_FIELDS = List.of(
        "['requestSeq', 8, 'int']", "['eventSeq', 8, 'int']", "['callId', 8, 'int']", "['attempt', 1, 'uint']",
        "['queryId', 8, 'int']", "['position', 8, 'int']", "['userId', 8, 'id']", "['number', 8, 'int']",
        "['accountId', 8, 'id']", "['instanceId', 8, 'id']", "['guildId', 8, 'id']", "['gameType', 16, 'chars']");

    private TypeScriptSource()
    {
    }

    static String of(final PlayerProtocol protocol)
    {
        final StringBuilder out = new StringBuilder("""
            // Generated from codecs/src/main/sbe/muster.xml. Do not edit.

            import type { Declaration, Field } from '../layout.js';

            export const SCHEMA_ID = %d;
            export const SCHEMA_VERSION = %d;

            """.formatted(protocol.schemaId(), protocol.version()));
        protocol.enums().forEach((name, values) -> out.append("""
            const %s = [%s] as Readonly<Record<number, %s>>;
            export type %1$s = (typeof %1$s)[keyof typeof %1$s] | 'UNKNOWN';

            """.formatted(name, namesByValue(values),
            values.stream().map((it) -> "'" + it.name() + "'").collect(Collectors.joining(" | ")))));
        out.append("export interface Messages {\n");
        protocol.messages().forEach((it) -> out.append("    %s: %s;\n".formatted(it.name(), typeOf(it.block()))));
        out.append("}\n\nexport interface PlainReplies {\n").append(repliesOf(protocol, true));
        out.append("}\n\nexport interface Replies extends PlainReplies {\n").append(repliesOf(protocol, false));
        out.append("}\n\n");
        COMMON_FIELDS.forEach((it) -> out.append("const %s: Field = %s;\n".formatted(it.split("'")[1], it)));
        out.append("\nexport const LAYOUTS: Record<keyof Messages, Declaration> = {\n");
        protocol.messages().forEach((it) -> out.append("    %s: [%d, %s%s],\n".formatted(
            it.name(), it.templateId(), layoutOf(it.block(), protocol.version()), ruleOf(protocol, it))));
        out.append("};\n\nexport const hasClass = (code: string, values: number[]): boolean =>\n" +
            "    values.some(it => RefusalCode[it] === code);\n\n");
        protocol.rules().codesByClass().forEach((name, codes) -> out.append("export const %s = [%s];\n".formatted(
            PlayerProtocol.constantOf(name), join(protocol.enums().get(SentencesSource.ENUM).stream()
            .filter((it) -> codes.contains(it.name())).map((it) -> it.encoding().constValue().toString())))));
        return out.toString();
    }

    private static String repliesOf(final PlayerProtocol protocol, final boolean isPlain)
    {
        return protocol.requests().entrySet().stream().filter((it) -> it.getValue().isPlain() == isPlain)
            .map((it) -> "    %s: '%s';\n".formatted(it.getKey(), it.getValue().replies().get(0)))
            .collect(Collectors.joining());
    }

    private static String ruleOf(final PlayerProtocol protocol, final SchemaModel.Message message)
    {
        final ClientRules.Rule rule = protocol.requests().get(message.name());
        return rule == null ? "" : ", '%s', %d, %d%s".formatted(rule.retry(),
            rule.isPlain() ? message.sinceVersion() : -1, protocol.message(rule.replies().get(0)).templateId(),
            rule.unknownAfter() == null ? "" : ", '" + rule.unknownAfter() + "'");
    }

    /** An array with holes is smaller in the bundle than an object with the values as its keys. */
    private static String namesByValue(final List<Token> values)
    {
        final TreeMap<Long, String> names = new TreeMap<>();
        values.forEach((it) -> names.put(it.encoding().constValue().longValue(), "'" + it.name() + "'"));
        return join(LongStream.rangeClosed(0, names.lastKey()).mapToObj((value) -> names.getOrDefault(value, "")));
    }

    /** The sentences would add a seventh to the bundle, so they are a module that an application may import. */
    static String sentencesOf(final PlayerProtocol protocol)
    {
        return """
            // Generated from codecs/src/main/sbe/muster.xml. Do not edit.

            import type { Code } from '../refusal.js';

            /** An English sentence for each refusal code of the protocol. */
            export const SENTENCES: Partial<Record<Code, string>> = {
            %s};
            """.formatted(protocol.sentences((name, text) -> "    " + name + ": " + text + ","));
    }

    private static String typeOf(final SchemaModel.Block block)
    {
        return "{ " + join(Stream.of(
            block.fields().stream().map((it) -> it.name() + ": " + typeOf(it)),
            block.groups().stream().map((it) -> it.name() + ": " + typeOf(it.block()) + "[]"),
            block.data().stream().map((it) -> it.name() + ": " + (isText(it) ? "string" : "Uint8Array")))
            .flatMap(Function.identity())) + " }";
    }

    private static String typeOf(final SchemaModel.Field field)
    {
        return switch (kindOf(field))
        {
            case "'bool'" -> "boolean";
            case "'chars'", "'word'", "'id'" -> "string";
            default -> field.values().isEmpty() ? "number" : PlayerProtocol.typeOf(field);
        };
    }

    private static String kindOf(final SchemaModel.Field field)
    {
        final String type = PlayerProtocol.typeOf(field);
        if (!field.values().isEmpty())
        {
            return type.equals(PlayerProtocol.BOOLEAN) ? "'bool'" : type;
        }

        return type.equals(PlayerProtocol.KEYWORD) ? "'word'" : switch (field.primitiveType())
        {
            case CHAR -> "'chars'";
            case DOUBLE -> "'double'";
            case INT64 -> NUMBER.matcher(field.name()).matches() ? "'int'" : "'id'";
            case INT32 -> "'int'";
            case UINT8, UINT16 -> "'uint'";
            default -> throw new IllegalArgumentException(
                field.name() + " has a type that the SDKs lack; use uint8, uint16, int32, int64 or double");
        };
    }

    private static String layoutOf(final SchemaModel.Block block, final int version)
    {
        // Offsets and the lengths of blocks would enlarge the bundle, so the SDK adds up the lengths of the fields.
        int offset = 0;
        for (final SchemaModel.Field field : block.fields())
        {
            SchemaModel.require(field.offset() == offset, field.name() + " does not follow the field before it");
            offset += field.type().encodedLength();
        }
        SchemaModel.require(offset == block.lengthIn(version), typeOf(block) + " does not end with its last field");
        return "[[%s], [%s], [%s]]".formatted(
            join(block.fields().stream().map(TypeScriptSource::layoutOf)),
            join(block.groups().stream().map((it) ->
            "['%s', %d, %s]".formatted(it.name(), it.entriesMax(), layoutOf(it.block(), version)))),
            join(block.data().stream().map(PlayerProtocol::checked).map((it) ->
            "['%s', %d, %d]".formatted(it.name(), it.bytesMax(), isText(it) ? 1 : 0))))
            .replaceFirst("(, \\[])+]$", "]");
    }

    private static String layoutOf(final SchemaModel.Field field)
    {
        final String layout = "['%s', %d, %s]".formatted(field.name(), field.type().encodedLength(), kindOf(field));
        return COMMON_FIELDS.contains(layout) ? field.name() : layout;
    }

    private static boolean isText(final SchemaModel.Data data)
    {
        return data.content() == SchemaModel.Content.TEXT;
    }

    private static String join(final Stream<String> parts)
    {
        return parts.collect(Collectors.joining(", "));
    }
}
