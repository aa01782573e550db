package io.muster.codecs.generator;

import io.muster.codecs.generator.SchemaModel.Block;
import io.muster.codecs.generator.SchemaModel.Data;
import io.muster.codecs.generator.SchemaModel.Group;
import io.muster.codecs.generator.SchemaModel.Message;

import java.util.List;

/** Generates the methods that convert messages to an earlier version of the schema. */
final class TrimsSource
{
    private final SourceWriter out;

    TrimsSource(final SourceWriter out)
    {
        this.out = out;
    }

    void write(final List<Message> messages)
    {
        numbers(messages);
        new TemplateSwitch("protected", "void", "trim", "MessageTrimmer trimmer")
            .write(out, messages, (message) -> "trim" + message.name() + "(trimmer)", TemplateSwitch.THROW);
        messages.forEach((message) ->
        {
            out.line("").braces("private static void trim" + message.name() + "(final MessageTrimmer trimmer)", (it) ->
            {
                it.line("trimmer.block(%s);", lengthIn(message.block()));
                rest(message.block());
            });
            message.block().groups().forEach(this::group);
        });
    }

    private void numbers(final List<Message> messages)
    {
        new TemplateSwitch("public", "int", "sinceVersion")
            .write(out, messages, Message::sinceVersion, "Integer.MAX_VALUE");
        out.line("").line("@Override").braces("public boolean hasCredential(final int templateId)", (it) ->
            it.line("return %s;", messages.stream().filter((message) -> message.block().hasCredential())
                .map((message) -> "templateId == " + message.templateId()).reduce((a, b) -> a + " || " + b)
                .orElse("false")));
        new TemplateSwitch("public", "int", "blockLength", "int version")
            .write(out, messages, (message) -> ChecksSource.lengthKnown(message.block()), "0");
    }

    private static String lengthIn(final Block block)
    {
        return ChecksSource.lengthKnown(block).replaceAll("version >= (\\d+)", "trimmer.has($1)");
    }

    private void rest(final Block block)
    {
        block.groups().forEach((group) -> since(group.sinceVersion(), "trim" + group.id() + "(trimmer);"));
        block.data().forEach((data) -> since(data.sinceVersion(), trim(data)));
    }

    /**
     * Only an enclosed message is converted. The master of every build stores the attributes of players unread, and
     * passes them to game nodes as a ticket.
     */
    private static String trim(final Data data)
    {
        final String method = switch (data.content())
        {
            case MESSAGE -> data.name().matches("attributes|ticket") ? "data" : "nested";
            case CREDENTIAL -> "credential";
            case SECRET -> "secret";
            default -> data.isAddress() ? "credential" : "data";
        };
        return "trimmer." + method + "(" + data.lengthType().size() + ");";
    }

    private void since(final int version, final String statement)
    {
        if (version > 0)
        {
            out.braces("if (trimmer.has(" + version + "))", (it) -> it.line("%s", statement));
        }
        else
        {
            out.line("%s", statement);
        }
    }

    private void group(final Group group)
    {
        out.line("").braces("private static void trim" + group.id() + "(final MessageTrimmer trimmer)", (it) ->
        {
            it.line("final int known = %s;", lengthIn(group.block()));
            it.line("final int length = trimmer.entryLength();");
            it.line("final int count = trimmer.group(known);");
            it.braces("for (int i = 0; i < count; i++)", (entry) ->
            {
                entry.line("trimmer.entry(length, known);");
                rest(group.block());
            });
        });
        group.block().groups().forEach(this::group);
    }
}
