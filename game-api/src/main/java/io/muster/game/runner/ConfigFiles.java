package io.muster.game.runner;

import io.muster.game.Config;
import io.muster.game.GameType;
import io.muster.game.json.JsonText;
import io.muster.game.old.OldJarRule;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/** Reads the files of {@link Config} records, once for each class. Any thread may call it. */
public final class ConfigFiles
{
    /** The values are stored in their classes, so they do not keep the class loader of a version alive. */
    private static final ClassValue<Contents> BY_RECORD = new ClassValue<>()
    {
        @Override
        protected Contents computeValue(final Class<?> record)
        {
            final String name = nameOf(record);
            final String file = "config/" + name + ".json";
            ConfigTypes.check(file, record);
            final ConfigReader reader = new ConfigReader(
                JsonText.of(file, textOf(record, file)), !OldJarRule.LEADING_ZEROS.holdsFor(record));
            final Object value = ContextLoaders.call(record.getClassLoader(), () -> reader.readFile(record));
            return new Contents(name, value, Collections.unmodifiableMap(reader.parts));
        }
    };

    private record Contents(String name, Object value, Map<String, Object> parts)
    {
    }

    private ConfigFiles()
    {
    }

    /**
     * Reads all balance data of a game type.
     *
     * @return by the name of each file, the JSON of the part that clients may read.
     * @throws IllegalArgumentException at the first error; the message names the file, the line and the field.
     */
    public static Map<String, String> check(final GameType type)
    {
        return check(type.configs());
    }

    /** Reads the balance data of some records, as {@link #check(GameType)} does. */
    public static Map<String, String> check(final List<Class<?>> records)
    {
        final Map<String, String> publicParts = new LinkedHashMap<>();
        for (final Class<?> record : new LinkedHashSet<>(records))
        {
            if (publicParts.put(nameOf(record), PublicConfig.jsonOf(valueOf(record))) != null)
            {
                throw new IllegalArgumentException("config/" + nameOf(record) + ".json: " + record.getName() +
                    " is the second record for this file; give one of them another name with @Config(\"name\")");
            }
        }

        return publicParts;
    }

    /** Returns the value of a record, and allocates only at the first call. Throws as {@link #check} does. */
    public static <T> T valueOf(final Class<T> record)
    {
        return record.cast(BY_RECORD.get(record).value);
    }

    /** Returns the records, lists and maps in the value of a record by their paths, in the order of the file. */
    public static Map<String, Object> partsOf(final Class<?> record)
    {
        return BY_RECORD.get(record).parts;
    }

    /** Returns the name of a record's file. Throws as {@link #check} does. */
    static String fileOf(final Class<?> record)
    {
        return BY_RECORD.get(record).name;
    }

    private static String nameOf(final Class<?> record)
    {
        final Config config = record.getAnnotation(Config.class);
        if (config == null || !record.isRecord())
        {
            throw new IllegalArgumentException(record.getName() + " must be a record with @Config");
        }

        final String name = config.value().isEmpty() ? wordsOf(record) : config.value();
        if (!name.matches("[a-z0-9-]{1,64}"))
        {
            throw new IllegalArgumentException(
                record.getName() + " needs a name of 1 to 64 of a-z 0-9 - in its @Config, not '" + name + "'");
        }

        return name;
    }

    /** Returns {@code loot-table} for the class {@code LootTable}, also after its rename. */
    static String wordsOf(final Class<?> type)
    {
        return Names.wordsOf(Names.of(type).get(0));
    }

    private static String textOf(final Class<?> record, final String file)
    {
        try (InputStream in = record.getResourceAsStream("/muster/" + file))
        {
            if (in == null)
            {
                throw new IllegalArgumentException(file + ": the file is missing; " + record.getSimpleName() +
                    " needs it, and a jar has it as muster/" + file);
            }

            final byte[] bytes = in.readNBytes(Config.BYTES_MAX + 1);
            if (bytes.length > Config.BYTES_MAX)
            {
                throw new IllegalArgumentException(file + ": the file is larger than 1 MiB");
            }

            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        }
        catch (final IOException ex)
        {
            throw new IllegalArgumentException(file + (ex instanceof CharacterCodingException ?
                ": the text is not UTF-8; save the file as UTF-8" : ": the file cannot be read: " + ex), ex);
        }
    }
}
