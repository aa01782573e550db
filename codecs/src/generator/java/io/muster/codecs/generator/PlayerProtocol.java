package io.muster.codecs.generator;

import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Token;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The part of a schema that an SDK needs: the messages that players send or receive, and their enums. */
record PlayerProtocol(int schemaId, int version, List<SchemaModel.Message> messages, Map<String, List<Token>> enums)
{
    static final String BOOLEAN = "BooleanType";
    static final String KEYWORD = "Keyword";

    static PlayerProtocol of(final SchemaModel schema)
    {
        final List<SchemaModel.Message> messages =
            schema.messages().stream().filter((message) -> message.flow().contains("player")).toList();
        final Map<String, List<Token>> enums = new TreeMap<>();
        messages.stream().flatMap((message) -> fieldsOf(message.block()))
            .filter((field) -> !field.values().isEmpty() && !typeOf(field).equals(BOOLEAN))
            .forEach((field) -> enums.put(typeOf(field), field.values()));
        return new PlayerProtocol(schema.schemaId(), schema.version(), messages, enums);
    }

    private static Stream<SchemaModel.Field> fieldsOf(final SchemaModel.Block block)
    {
        return Stream.concat(block.fields().stream(), block.groups().stream().flatMap((it) -> fieldsOf(it.block())));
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
        if (data.lengthType() != PrimitiveType.UINT16)
        {
            throw new IllegalArgumentException(data.name() + " has a length that is not uint16");
        }

        return data;
    }
}
