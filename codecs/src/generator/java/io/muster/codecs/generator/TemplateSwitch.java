package io.muster.codecs.generator;

import io.muster.codecs.generator.SchemaModel.Message;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A generated method that switches on a template id. Each range of ids gets a method of its own, because HotSpot never
 * compiles a method with more than 8,000 bytes of code.
 *
 * @param further the parameters after the id, each with its type.
 */
record TemplateSwitch(String access, String type, String name, String... further)
{
    static final String THROW = "throw new IllegalArgumentException(\"no template \" + templateId)";

    private static final int RANGE_BITS = 6;

    /** @param otherwise the expression or statement for an unknown id. */
    void write(
        final SourceWriter out, final List<Message> messages, final Function<Message, Object> caseOf,
        final String otherwise)
    {
        final Map<Integer, List<Message>> ranges = messages.stream().collect(
            Collectors.groupingBy((message) -> message.templateId() >> RANGE_BITS, TreeMap::new, Collectors.toList()));
        final String arguments = parameters().replaceAll("final \\w+ ", "");
        method(out.line("").line("@Override"), access, "", "templateId >> " + RANGE_BITS, otherwise,
            ranges.keySet().stream().map((range) -> range + " -> " + name + range + arguments).toList());
        ranges.forEach((range, members) -> method(out.line(""), "private", range.toString(), "templateId", otherwise,
            members.stream().map((message) -> message.templateId() + " -> " + caseOf.apply(message)).toList()));
    }

    private void method(
        final SourceWriter out, final String modifier, final String suffix, final String selector,
        final String otherwise, final List<String> cases)
    {
        out.braces(modifier + " " + type + " " + name + suffix + parameters(), (body) ->
            body.choice((type.equals("void") ? "" : "return ") + "switch (" + selector + ")", (choice) ->
            {
                cases.forEach((text) -> choice.line("case %s;", text));
                choice.line("default -> %s;", otherwise);
            }));
    }

    private String parameters()
    {
        return "(final int templateId" + (further.length == 0 ? "" : ", final " + String.join(", final ", further)) +
            ")";
    }
}
