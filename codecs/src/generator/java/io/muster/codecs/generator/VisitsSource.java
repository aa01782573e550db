package io.muster.codecs.generator;

import io.muster.codecs.generator.SchemaModel.Block;
import io.muster.codecs.generator.SchemaModel.Data;
import io.muster.codecs.generator.SchemaModel.Field;
import io.muster.codecs.generator.SchemaModel.Group;
import io.muster.codecs.generator.SchemaModel.Message;
import uk.co.real_logic.sbe.PrimitiveType;
import uk.co.real_logic.sbe.ir.Token;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates the methods that pass the fields of each message to a visitor. The message has been checked before. */
final class VisitsSource
{
    private static final String KEYWORD_TYPE = "Keyword";

    private final SourceWriter out;
    private final Map<String, List<Token>> enums = new TreeMap<>();

    VisitsSource(final SourceWriter out)
    {
        this.out = out;
    }

    void write(final List<Message> messages)
    {
        new TemplateSwitch("protected", "void", "visit", "DirectBuffer buffer", "int offset", "MessageVisitor visitor")
            .write(out, messages, (it) -> "visit" + it.name() + "(buffer, offset, visitor)", TemplateSwitch.THROW);
        messages.forEach(this::message);
        enums.forEach(this::names);
    }

    private void message(final Message message)
    {
        out.line("").braces(
            "private void visit" + message.name() +
                "(final DirectBuffer buffer, final int offset, final MessageVisitor visitor)",
            (it) ->
            {
                it.line("final int version = versionOf(buffer, offset);");
                it.line("final int block = offset + HEADER_BYTES;");
                it.line("visitor.onMessage(\"%s\");", message.name());
                message.block().fields().forEach(this::field);
                it.line("int at = block + uint16(buffer, offset);");
                rest(message.block());
                it.line("visitor.onMessageEnd();");
            });
        message.block().groups().forEach(this::group);
    }

    private void rest(final Block block)
    {
        block.groups().forEach((group) -> since(group.sinceVersion(),
            "at = visit" + group.id() + "(buffer, at, version, visitor);"));
        block.data().forEach((data) -> since(data.sinceVersion(), visit(data)));
    }

    private static String visit(final Data data)
    {
        final String method = switch (data.content())
        {
            case TEXT -> "visitText";
            case BYTES -> "visitBytes";
            case MESSAGE -> "visitNested";
            case SECRET, CREDENTIAL -> "visitSecret";
        };
        return "at = " + method + "(\"" + data.name() + "\", buffer, at, " + data.lengthType().size() + ", visitor);";
    }

    private void group(final Group group)
    {
        out.line("").braces(
            "private int visit" + group.id() +
                "(final DirectBuffer buffer, final int start, final int version, final MessageVisitor visitor)",
            (it) ->
            {
                it.line("final int length = uint16(buffer, start);");
                it.line("final int count = uint16(buffer, start + COUNT_OFFSET);");
                it.line("visitor.onGroup(\"%s\", count);", group.name());
                it.line("int at = start + GROUP_BYTES;");
                it.braces("for (int i = 0; i < count; i++)", (entry) ->
                {
                    entry.line("visitor.onEntry(i);");
                    entry.line("final int block = at;");
                    group.block().fields().forEach(this::field);
                    entry.line("at = block + length;");
                    rest(group.block());
                    entry.line("visitor.onEntryEnd();");
                });
                it.line("visitor.onGroupEnd();");
                it.line("return at;");
            });
        group.block().groups().forEach(this::group);
    }

    private void field(final Field field)
    {
        since(field.sinceVersion(), visit(field));
    }

    private String visit(final Field field)
    {
        final String index = "block + " + field.offset();
        if (field.primitiveType() == PrimitiveType.CHAR)
        {
            return "visitChars(\"" + field.name() + "\", buffer, " + index + ", " + field.type().encodedLength() +
                ", visitor);";
        }
        if (field.type().name().endsWith(SchemaModel.SECRET_TYPE))
        {
            return "visitor.onSecret(\"" + field.name() + "\", " + field.primitiveType().size() + ");";
        }
        if (field.primitiveType() == PrimitiveType.DOUBLE)
        {
            return "visitor.onDecimal(\"" + field.name() + "\", buffer.getDouble(" + index + ", LITTLE_ENDIAN));";
        }
        final String value = number(field.primitiveType(), index);
        if (!field.values().isEmpty())
        {
            final String type = field.type().name();
            enums.put(type, field.values());
            return "visitor.onChoice(\"" + field.name() + "\", nameOf" + type + "(" + value + "), " + value + ");";
        }
        final String method = KEYWORD_TYPE.equals(field.type().name()) ? "onKeyword" :
            field.primitiveType() == PrimitiveType.UINT64 ? "onUnsigned" : "onNumber";
        return "visitor." + method + "(\"" + field.name() + "\", " + value + ");";
    }

    private static String number(final PrimitiveType type, final String index)
    {
        return switch (type)
        {
            case INT8 -> "buffer.getByte(" + index + ")";
            case UINT8 -> "buffer.getByte(" + index + ") & 0xFF";
            case INT16 -> "buffer.getShort(" + index + ", LITTLE_ENDIAN)";
            case UINT16 -> "uint16(buffer, " + index + ")";
            case INT32 -> "buffer.getInt(" + index + ", LITTLE_ENDIAN)";
            case UINT32 -> "buffer.getInt(" + index + ", LITTLE_ENDIAN) & 0xFFFF_FFFFL";
            case INT64, UINT64 -> "buffer.getLong(" + index + ", LITTLE_ENDIAN)";
            default -> throw new IllegalArgumentException("unsupported field type " + type);
        };
    }

    private void names(final String type, final List<Token> values)
    {
        out.line("").braces("private static String nameOf" + type + "(final long value)", (it) ->
            it.choice("return switch ((int)value)", (choice) ->
            {
                values.forEach((value) -> choice.line(
                    "case %d -> \"%s\";", value.encoding().constValue().longValue(), value.name()));
                choice.line("default -> null;");
            }));
    }

    private void since(final int version, final String statement)
    {
        if (version > 0)
        {
            out.braces("if (version >= " + version + ")", (it) -> it.line("%s", statement));
        }
        else
        {
            out.line("%s", statement);
        }
    }
}
