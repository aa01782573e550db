package io.muster.codecs;

import org.junit.jupiter.api.Test;
import uk.co.real_logic.sbe.xml.EnumType;
import uk.co.real_logic.sbe.xml.Field;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** A message, a field or a value that lacks the next {@code sinceVersion} would change a released feature level. */
class ReleasedSchemaTest
{
    private static final int VERSION = 7;
    /** Computed from the schema of release 92ab0af9. */
    private static final String CHECKSUM = "399b1b54-7f4e-3170-80ad-249c51085cba";

    @Test
    void shouldAddNothingToAReleasedVersion()
    {
        final String layout = SchemaFile.of("muster").messages().stream().filter((it) -> it.sinceVersion() <= VERSION)
            .map((it) -> it.id() + " " + it.sinceVersion() + layoutOf(it.fields())).collect(Collectors.joining("\n"));

        assertEquals(CHECKSUM, UUID.nameUUIDFromBytes(layout.getBytes(StandardCharsets.UTF_8)).toString(),
            "version " + VERSION + " is released: append to the schema, with sinceVersion=\"" + (VERSION + 1) + "\"");
    }

    private static List<String> layoutOf(final List<Field> fields)
    {
        return fields.stream().filter((it) -> it.sinceVersion() <= VERSION).map((it) -> it.name() + " " +
            it.sinceVersion() + " " + (it.groupFields() != null ? layoutOf(it.groupFields()) : layoutOf(it))).toList();
    }

    private static String layoutOf(final Field field)
    {
        final List<String> values = !(field.type() instanceof EnumType type) ? List.of() :
            SchemaFile.values(type).stream().filter((it) -> it.sinceVersion() <= VERSION)
                .map((it) -> it.name() + "=" + it.primitiveValue()).toList();
        final String at = field.isVariableLength() ? "" : field.computedOffset() + "+" + field.type().encodedLength();
        return field.type().name() + " " + at + values;
    }
}
