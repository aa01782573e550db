package io.muster.codecs.generator;

import io.muster.codecs.generator.SchemaModel.Block;
import io.muster.codecs.generator.SchemaModel.Data;
import io.muster.codecs.generator.SchemaModel.Group;
import io.muster.codecs.generator.SchemaModel.Message;
import uk.co.real_logic.sbe.PrimitiveType;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Generates the methods that find the end of each message. */
final class ChecksSource
{
    /** Refusal codes for limits whose type names no code. */
    private static final String DATA_EXCESS = "PAYLOAD_TOO_LARGE";
    private static final String GROUP_EXCESS = "ENTRIES_TOO_MANY";

    private final SourceWriter out;
    private final Set<String> refusals = new TreeSet<>();

    ChecksSource(final SourceWriter out)
    {
        this.out = out;
    }

    void write(final List<Message> messages)
    {
        new TemplateSwitch("protected", "int", "endOf", "DirectBuffer buffer", "int offset", "int end")
            .write(out, messages, (message) -> "endOf" + message.name() + "(buffer, offset, end)", "MALFORMED");
        messages.forEach(this::message);
        out.line("");
        refusals.forEach((code) -> out.line(
            "private static final int %s = EXCESS - RefusalCode.%s.value();", code, code));
    }

    private void message(final Message message)
    {
        out.line("").braces(
            "private int endOf" + message.name() + "(final DirectBuffer buffer, final int offset, final int end)",
            (it) ->
            {
                it.line("final int version = versionOf(buffer, offset);");
                it.line("int at = skipBlock(buffer, offset, end, %s);", lengthKnown(message.block()));
                rest(message.block());
                it.line("return at;");
            });
        message.block().groups().forEach(this::group);
    }

    private void rest(final Block block)
    {
        block.groups().forEach((group) -> since(group.sinceVersion(),
            "at = endOf" + group.id() + "(buffer, at, end, version);"));
        block.data().forEach((data) -> since(data.sinceVersion(), skip(data)));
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

    private String skip(final Data data)
    {
        final String method = data.lengthType() == PrimitiveType.UINT32 ? "skipLongData" : "skipData";
        return "at = " + method + "(buffer, at, end, " + data.bytesMax() + ", " +
            excess(data.excess(), DATA_EXCESS) + ");";
    }

    private void group(final Group group)
    {
        final Block block = group.block();
        out.line("").braces(
            "private int endOf" + group.id() +
                "(final DirectBuffer buffer, final int start, final int end, final int version)",
            (it) ->
            {
                it.braces("if (start < 0 || end - start < GROUP_BYTES)",
                    (then) -> then.line("return start < 0 ? start : TRUNCATED;"));
                it.line("final int length = uint16(buffer, start);");
                it.line("final int count = uint16(buffer, start + COUNT_OFFSET);");
                it.braces("if (isWrongLength(length, " + lengthKnown(block) + ", version))",
                    (then) -> then.line("return MALFORMED;"));
                entries(block);
                it.line("return at >= 0 && count > %d ? %s : at;",
                    group.entriesMax(), excess(group.excess(), GROUP_EXCESS));
            });
        block.groups().forEach(this::group);
    }

    /** Each entry with data or groups has bytes for their lengths, so the loop ends at the end of the frame. */
    private void entries(final Block block)
    {
        if (block.isFixed())
        {
            out.line("final int at = skip(start + GROUP_BYTES, end, (long)length * count);");
            return;
        }
        out.line("int at = start + GROUP_BYTES;");
        out.braces("for (int i = 0; i < count && at >= 0; i++)", (it) ->
        {
            it.line("at = skip(at, end, length);");
            rest(block);
        });
    }

    /** Returns an expression for the length of a block in a {@code version} of the schema. */
    static String lengthKnown(final Block block)
    {
        final StringBuilder text = new StringBuilder();
        for (final int version : block.versions())
        {
            text.append(version == 0 ? "" : "version >= " + version + " ? ").append(block.lengthIn(version))
                .append(version == 0 ? "" : " : ");
        }
        return text.isEmpty() ? "0" : text.toString().replaceAll(" : $", " : 0");
    }

    private String excess(final String named, final String usual)
    {
        final String code = named == null ? usual : named;
        refusals.add(code);
        return code;
    }
}
