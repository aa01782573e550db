package io.muster.codecs.generator;

import uk.co.real_logic.sbe.ir.Ir;
import uk.co.real_logic.sbe.ir.IrDecoder;
import uk.co.real_logic.sbe.ir.Token;
import uk.co.real_logic.sbe.xml.IrGenerator;
import uk.co.real_logic.sbe.xml.MessageSchema;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Generates the classes of the packages {@code frame} and {@code player} from the schemas. Called by the build. */
public final class FrameGenerator
{
    private FrameGenerator()
    {
    }

    /** @param args the directory for generated sources, followed by the schema files. */
    public static void main(final String[] args) throws Exception
    {
        for (int i = 1; i < args.length; i++)
        {
            generate(Path.of(args[i]), Path.of(args[0]));
        }
    }

    /**
     * Generates the classes for one schema in XML. Uses its binary form, if SBE has left that among the sources.
     *
     * @return the simple name of the generated class, such as {@code MusterFrames} for {@code muster.xml}.
     */
    static String generate(final Path schemaFile, final Path sources) throws Exception
    {
        final String name = SchemaModel.capitalised(schemaFile.getFileName().toString().split("\\.")[0]);
        final Path directory = sources.resolve(FramesSource.PACKAGE.replace('.', '/'));
        final Path binary = sources.resolve(schemaFile.getFileName().toString().replace(".xml", ".sbeir"));
        final Ir ir = read(Files.exists(binary) ? binary : schemaFile);
        Files.createDirectories(directory);
        Files.writeString(
            directory.resolve(name + "Frames.java"), FramesSource.of(SchemaModel.of(ir), name + "Frames"));
        final List<Token> refusals = ir.getType(SentencesSource.ENUM);
        if (refusals != null)
        {
            Files.writeString(directory.resolve(SentencesSource.CLASS + ".java"),
                SentencesSource.of(refusals.subList(1, refusals.size() - 1)));
            final PlayerProtocol protocol = PlayerProtocol.of(SchemaModel.of(ir), ClientRules.read(schemaFile));
            final Path sdk = Files.createDirectories(sources.resolve(JavaSource.PACKAGE.replace('.', '/')));
            for (final Map.Entry<String, String> source : JavaSource.of(protocol).entrySet())
            {
                Files.writeString(sdk.resolve(source.getKey() + ".java"), source.getValue());
            }
        }
        return name + "Frames";
    }

    /** Reads a schema as XML, or in the binary form that SBE writes. Parsing the XML of Muster takes seconds. */
    static Ir read(final Path schemaFile) throws Exception
    {
        if (schemaFile.toString().endsWith(".sbeir"))
        {
            try (IrDecoder decoder = new IrDecoder(ByteBuffer.wrap(Files.readAllBytes(schemaFile))))
            {
                return decoder.decode();
            }
        }
        final ParserOptions strict = ParserOptions.builder().stopOnError(true).warningsFatal(true).build();
        final MessageSchema schema;
        try (InputStream xml = Files.newInputStream(schemaFile))
        {
            schema = XmlSchemaParser.parse(xml, strict);
        }

        return new IrGenerator().generate(schema);
    }
}
