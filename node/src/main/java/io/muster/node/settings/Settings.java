package io.muster.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOrigin;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import static io.muster.node.error.ErrorCode.CONFIG_MALFORMED;
import static io.muster.node.error.ErrorCode.CONFIG_MISSING;
import static io.muster.node.error.ErrorCode.SETTINGS_CONTRADICT;
import static io.muster.node.error.ErrorCode.SETTING_MALFORMED;
import static io.muster.node.error.ErrorCode.SETTING_MISSING;
import static io.muster.node.error.ErrorCode.SETTING_OUT_OF_RANGE;
import static io.muster.node.error.ErrorCode.SETTING_UNKNOWN;

/**
 * The settings of one process: a HOCON file, and overrides that take precedence. The code that reads a setting declares
 * its name, default, range and description. {@link #validate} rejects settings that nothing has declared.
 * <p>
 * Every method that reads a setting throws a {@link CodedException} with file and line if the value is invalid.
 */
public final class Settings
{
    private static final String MASKED = "********";

    private final Config config;
    private final Map<String, Setting> declared = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    private Settings(final Config config)
    {
        this.config = config;
    }

    /**
     * @param fileOrNull HOCON, which may contain {@code include} and {@code ${ENVIRONMENT}}.
     * @param overrides  names and values that take precedence over the file.
     */
    public static Settings of(final Path fileOrNull, final Map<String, String> overrides)
    {
        try
        {
            Config config = ConfigFactory.empty();
            for (final Map.Entry<String, String> override : overrides.entrySet())
            {
                config = config.withValue(
                    override.getKey(), ConfigValueFactory.fromAnyRef(override.getValue(), "command line"));
            }
            return new Settings(config.withFallback(fileOrNull == null ? ConfigFactory.empty() : parse(fileOrNull)));
        }
        catch (final ConfigException ex)
        {
            throw new CodedException(CONFIG_MALFORMED, ex.getMessage(), ex);
        }
    }

    private static Config parse(final Path file)
    {
        if (!Files.isReadable(file) || Files.isDirectory(file))
        {
            throw new CodedException(CONFIG_MISSING, "there is no readable settings file " + file.toAbsolutePath());
        }
        return ConfigFactory.parseFile(file.toFile(), ConfigParseOptions.defaults().setAllowMissing(false)).resolve();
    }

    /** Reads text. A setting without a default must be given; it is empty until {@link #validate} reports it. */
    public String text(final String name, final String defaultValue, final String sentence)
    {
        final String value = valueOf(name, defaultValue);
        declare(name, value, defaultValue == null ? "required" : quoted(defaultValue), sentence);
        return value;
    }

    /** Reads text that {@link #toText} does not print. The default is empty. */
    public String secret(final String name, final String sentence)
    {
        final String value = valueOf(name, "");
        declare(name, value.isEmpty() ? "" : MASKED, "none", sentence);
        return value;
    }

    public int count(final String name, final int defaultValue, final int min, final int max, final String sentence)
    {
        final String text = valueOf(name, Integer.toString(defaultValue));
        final long value = parsed(name, text, "a whole number", Long::parseLong);
        inRange(name, text, value, new Range(min, max, Integer.toString(min), Integer.toString(max)));
        declare(name, text, defaultValue + ", " + min + " to " + max, sentence);
        return (int)value;
    }

    /** Reads a number with one of the units ns, us, ms, s, m and h. */
    public long durationNs(
        final String name, final String defaultValue, final String min, final String max, final String sentence)
    {
        final String text = valueOf(name, defaultValue);
        final long value = parsed(name, text, "a duration such as 500ms or 10s", UnitParser::durationNs);
        inRange(name, text, value, new Range(UnitParser.durationNs(min), UnitParser.durationNs(max), min, max));
        declare(name, text, defaultValue + ", " + min + " to " + max, sentence);
        return value;
    }

    /** Reads a number of bytes, optionally with one of the units k, m and g (factors of 1,024). */
    public long bytes(
        final String name, final String defaultValue, final String min, final String max, final String sentence)
    {
        final String text = valueOf(name, defaultValue);
        final long value = parsed(name, text, "a size in bytes such as 1408, 64k or 2m", UnitParser::bytes);
        inRange(name, text, value, new Range(UnitParser.bytes(min), UnitParser.bytes(max), min, max));
        declare(name, text, defaultValue + ", " + min + " to " + max, sentence);
        return value;
    }

    public boolean flag(final String name, final boolean defaultValue, final String sentence)
    {
        final String text = valueOf(name, Boolean.toString(defaultValue));
        declare(name, text, Boolean.toString(defaultValue), sentence);
        return switch (text)
        {
            case "true", "yes", "on" -> true;
            case "false", "no", "off" -> false;
            default -> throw error(SETTING_MALFORMED, name, quoted(text) + " is not true or false");
        };
    }

    /** Reads one of the constants of an enum, in lower case. */
    public <E extends Enum<E>> E choice(final String name, final E defaultValue, final String sentence)
    {
        final List<String> words = Stream.of(defaultValue.getDeclaringClass().getEnumConstants())
            .map(Settings::wordOf)
            .toList();
        final String text = valueOf(name, wordOf(defaultValue));
        declare(name, text, wordOf(defaultValue) + ", of " + String.join(" ", words), sentence);
        if (!words.contains(text))
        {
            throw error(SETTING_MALFORMED, name, quoted(text) + " is not one of " + String.join(", ", words));
        }
        return Enum.valueOf(defaultValue.getDeclaringClass(), text.toUpperCase(Locale.ROOT));
    }

    private static String wordOf(final Enum<?> constant)
    {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    /** Checks a rule for several settings. @param sentence states the rule. */
    public void require(final boolean holds, final String sentence)
    {
        if (!holds)
        {
            throw new CodedException(SETTINGS_CONTRADICT, sentence);
        }
    }

    /** Rejects undeclared settings, and missing ones without a default. Call it after all settings were read. */
    public void validate()
    {
        rejectUnknown();
        if (!missing.isEmpty())
        {
            throw error(SETTING_MISSING, missing.get(0), "this setting has no default and must be given");
        }
    }

    /** Rejects undeclared settings only. This is enough for {@link #toText}, which also shows missing settings. */
    public void rejectUnknown()
    {
        for (final Map.Entry<String, ConfigValue> given : config.entrySet())
        {
            final String name = String.join(".", ConfigUtil.splitPath(given.getKey()));
            if (!declared.containsKey(name))
            {
                final String nearest = SpellingSuggestion.find(name, declared.keySet());
                throw error(SETTING_UNKNOWN, name, "there is no such setting" +
                    (nearest == null ? "" : "; did you mean " + nearest + "?"));
            }
        }
    }

    /** Returns all settings as a valid settings file: {@code name = value  # (default, range) description}. */
    public String toText()
    {
        final StringBuilder page = new StringBuilder();
        declared.forEach((name, setting) -> page.append(setting.line(name)).append('\n'));
        return page.toString();
    }

    /** Returns all declared settings, sorted by name. Secrets are masked. */
    public List<SettingDescription> describe()
    {
        return declared.entrySet().stream().map((entry) -> new SettingDescription(
            entry.getKey(), entry.getValue().value(), entry.getValue().range(), entry.getValue().sentence(),
            sourceOf(entry.getKey()))).toList();
    }

    private String sourceOf(final String name)
    {
        final String place = placeOf(name);
        return place.isEmpty() ? "default" : place.substring(0, place.length() - 2);
    }

    private String valueOf(final String name, final String defaultValue)
    {
        if (!config.hasPath(name))
        {
            if (defaultValue == null)
            {
                missing.add(name);
                return "";
            }
            return defaultValue;
        }

        final ConfigValue value = config.getValue(name);
        if (value.valueType() == ConfigValueType.OBJECT || value.valueType() == ConfigValueType.LIST)
        {
            throw error(SETTING_MALFORMED, name, "expected a single value, not a group or a list");
        }
        return value.unwrapped().toString().trim();
    }

    private void declare(final String name, final String value, final String range, final String sentence)
    {
        declared.put(name, new Setting(value, range, sentence));
    }

    private long parsed(final String name, final String text, final String form, final NumberParser parser)
    {
        try
        {
            return parser.parse(text);
        }
        catch (final IllegalArgumentException | ArithmeticException ex)
        {
            throw error(SETTING_MALFORMED, name, quoted(text) + " is not " + form);
        }
    }

    private void inRange(final String name, final String text, final long value, final Range range)
    {
        if (value < range.min || value > range.max)
        {
            throw error(
                SETTING_OUT_OF_RANGE, name, text + " is not from " + range.minText + " to " + range.maxText);
        }
    }

    private CodedException error(final ErrorCode error, final String name, final String sentence)
    {
        return new CodedException(error, placeOf(name) + name + ": " + sentence);
    }

    private String placeOf(final String name)
    {
        if (!config.hasPath(name))
        {
            return "";
        }
        final ConfigOrigin origin = config.getValue(name).origin();
        if (origin.filename() == null)
        {
            return origin.description() + ": ";
        }
        return origin.filename() + ":" + origin.lineNumber() + ": ";
    }

    private static String quoted(final String text)
    {
        return '"' + text + '"';
    }

    private interface NumberParser
    {
        long parse(String text);
    }

    private record Range(long min, long max, String minText, String maxText)
    {
    }

    private record Setting(String value, String range, String sentence)
    {
        String line(final String name)
        {
            final boolean plain = value.matches("[A-Za-z0-9_./-]+");
            return name + " = " + (plain ? value : quoted(value)) + "  # (" + range + ") " + sentence;
        }
    }
}
