package io.muster.codecs;

import uk.co.real_logic.sbe.xml.EnumType;
import uk.co.real_logic.sbe.xml.Message;
import uk.co.real_logic.sbe.xml.MessageSchema;
import uk.co.real_logic.sbe.xml.ParserOptions;
import uk.co.real_logic.sbe.xml.XmlSchemaParser;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A schema file, read by SBE's own parser.
 *
 * @param name   of the file, without its extension: {@code muster}.
 * @param schema as parsed; a warning of the parser counts as an error.
 */
record SchemaFile(String name, MessageSchema schema)
{
    /**
     * The root directory of the repository. The build sets the property; otherwise tests run in the module's directory.
     */
    static final Path ROOT = Path.of(System.getProperty("muster.root", ".."));

    private static final Path SCHEMAS = ROOT.resolve("codecs/src/main/sbe");
    /** Parsing takes seconds. */
    private static final Map<String, SchemaFile> PARSED = new ConcurrentHashMap<>();

    static SchemaFile of(final String name)
    {
        return PARSED.computeIfAbsent(name, SchemaFile::parse);
    }

    private static SchemaFile parse(final String name)
    {
        final ParserOptions strict = ParserOptions.builder().stopOnError(true).warningsFatal(true).build();
        try (InputStream xml = Files.newInputStream(SCHEMAS.resolve(name + ".xml")))
        {
            return new SchemaFile(name, XmlSchemaParser.parse(xml, strict));
        }
        catch (final Exception ex)
        {
            throw new IllegalStateException(name + ".xml cannot be read: " + ex.getMessage(), ex);
        }
    }

    static List<SchemaFile> all()
    {
        return List.of(of("muster"), of("samples"));
    }

    /** Returns the messages in the order of their template ids. */
    List<Message> messages()
    {
        return schema.messages().stream().sorted(Comparator.comparingInt(Message::id)).toList();
    }

    /** Returns the enums in the order of their names. */
    List<EnumType> enums()
    {
        return schema.types().stream()
            .filter(EnumType.class::isInstance)
            .map(EnumType.class::cast)
            .sorted(Comparator.comparing(EnumType::name))
            .toList();
    }

    /** Returns the values of an enum in ascending order. */
    static List<EnumType.ValidValue> values(final EnumType type)
    {
        return type.validValues().stream()
            .sorted(Comparator.comparingLong((value) -> value.primitiveValue().longValue()))
            .toList();
    }

    /** Returns the senders of a message: the text before {@code >}. */
    static String sender(final Message message)
    {
        return message.semanticType().substring(0, message.semanticType().indexOf('>'));
    }

    /** Returns the receivers of a message: the text after {@code >}. */
    static String receiver(final Message message)
    {
        return message.semanticType().substring(message.semanticType().indexOf('>') + 1);
    }
}
