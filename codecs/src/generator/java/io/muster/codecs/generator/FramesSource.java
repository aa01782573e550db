package io.muster.codecs.generator;

import io.muster.codecs.generator.SchemaModel.Message;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Generates the class that checks, names and visits the messages of one schema. */
final class FramesSource
{
    /** The package of the generated classes. */
    static final String PACKAGE = "io.muster.codecs.frame";

    private final SourceWriter out = new SourceWriter();
    private final SchemaModel schema;
    private final String className;

    private FramesSource(final SchemaModel schema, final String className)
    {
        this.schema = schema;
        this.className = className;
    }

    static String of(final SchemaModel schema, final String className)
    {
        final FramesSource source = new FramesSource(schema, className);
        source.write();
        return source.out.toString();
    }

    private void write()
    {
        out.line("package %s;", PACKAGE).line("")
            .line("import io.muster.codecs.RefusalCode;")
            .line("import org.agrona.DirectBuffer;").line("")
            .line("import static java.nio.ByteOrder.LITTLE_ENDIAN;").line("")
            .line("/** The messages of schema %d, version %d. Generated. */", schema.schemaId(), schema.version())
            .braces("public final class " + className + " extends FrameSchema", (it) ->
            {
                final Map<String, String> flows = flows();
                flows.forEach((flow, constant) -> it.line(
                    "private static final Flow %s = Flow.of(\"%s\");", constant, flow));
                it.line("").line("/** The only instance; any thread may use it. */");
                it.line("public static final %s FRAMES = new %s();", className, className);
                it.line("").braces("private " + className + "()",
                    (then) -> then.line("super(%d, %d);", schema.schemaId(), schema.version()));
                names();
                flows(flows);
                new ChecksSource(it).write(schema.messages());
                new VisitsSource(it).write(schema.messages());
                new TrimsSource(it).write(schema.messages());
            });
    }

    private Map<String, String> flows()
    {
        return schema.messages().stream().map(Message::flow).distinct().collect(Collectors.toMap(
            (flow) -> flow, (flow) -> flow.toUpperCase().replace(">", "_TO_").replace(',', '_'), (a, b) -> a,
            TreeMap::new));
    }

    private void names()
    {
        new TemplateSwitch("public", "String", "nameOf")
            .write(out, schema.messages(), (message) -> '"' + message.name() + '"', "null");
    }

    private void flows(final Map<String, String> flows)
    {
        new TemplateSwitch("public", "Flow", "flowOf")
            .write(out, schema.messages(), (message) -> flows.get(message.flow()), "null");
    }
}
