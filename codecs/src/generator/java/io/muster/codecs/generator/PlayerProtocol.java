package io.muster.codecs.generator;

import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Token;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a schema that an SDK needs: the messages that players send or receive, their enums and rules. */
record PlayerProtocol(
    int schemaId, int version, List<SchemaModel.Message> messages, Map<String, List<Token>> enums, ClientRules rules)
{
    static final String BOOLEAN = "BooleanType";
    static final String KEYWORD = "Keyword";

    static PlayerProtocol of(final SchemaModel schema, final ClientRules rules)
    {
        final List<SchemaModel.Message> messages =
            schema.messages().stream().filter((message) -> message.flow().contains("player")).toList();
        final Map<String, List<Token>> enums = new TreeMap<>();
        messages.stream().flatMap((message) -> fieldsOf(message.block()))
            .filter((field) -> !field.values().isEmpty() && !typeOf(field).equals(BOOLEAN))
            .forEach((field) -> enums.put(typeOf(field), field.values()));
        return new PlayerProtocol(schema.schemaId(), schema.version(), messages, enums, rules);
    }

    private static Stream<SchemaModel.Field> fieldsOf(final SchemaModel.Block block)
    {
        return Stream.concat(block.fields().stream(), block.groups().stream().flatMap((it) -> fieldsOf(it.block())));
    }

    SchemaModel.Message message(final String name)
    {
        return messages.stream().filter((it) -> it.name().equals(name)).findFirst().orElseThrow();
    }

    /** Returns the rule of each request, query, call and write, by its name. */
    Map<String, ClientRules.Rule> requests()
    {
        final Map<String, ClientRules.Rule> requests = new TreeMap<>(rules.messages());
        requests.values().removeIf((it) -> !it.isNumbered());
        return requests;
    }

    /** Returns the names of the replies to {@link #requests}, each with the retry rule of one of its requests. */
    Map<String, String> replies()
    {
        final Map<String, String> replies = new TreeMap<>();
        requests().values().forEach((it) -> replies.put(it.replies().get(0), it.retry()));
        return replies;
    }

    /** Returns the name of a rule, a class or a mark in the form of a constant. */
    static String constantOf(final String name)
    {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Returns a line for each refusal code, made of its name and its sentence as a literal in double quotes. */
    String sentences(final BinaryOperator<String> line)
    {
        return enums.get(SentencesSource.ENUM).stream()
            .map((it) -> line.apply(it.name(), '"' + it.description().replace("\"", "\\\"") + '"') + "\n")
            .collect(Collectors.joining());
    }

    /** Returns the name of the type of a field in the schema. */
    static String typeOf(final SchemaModel.Field field)
    {
        return field.type().applicableTypeName();
    }

    /** True for a text of fixed length. */
    static boolean isChars(final SchemaModel.Field field)
    {
        return field.primitiveType() == PrimitiveType.CHAR;
    }

    /** @throws IllegalArgumentException for a length that the SDKs cannot read. */
    static SchemaModel.Data checked(final SchemaModel.Data data)
    {
        SchemaModel.require(data.lengthType() == PrimitiveType.UINT16, data.name() + " needs a length of uint16");
        return data;
    }
}
