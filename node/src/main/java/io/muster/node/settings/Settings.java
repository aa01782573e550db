package io.muster.node.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.HomePaths;
import io.muster.node.text.JarList;
import io.muster.node.text.TextFile;
import io.muster.node.text.UnitParser;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.node.error.ErrorCode.CONFIG_MALFORMED;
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
    private static final String TYPOGRAPHIC_QUOTES = "\u2018\u2019\u201A\u201C\u201D\u201E\u00AB\u00BB";
    private static final String UNLISTED = "always on";
    private static final String MASKED = "********";
    private static final Pattern IN_QUOTES = Pattern.compile("([\"'])(.*)\\1");
    /** A duration or size in this form is shown as it was given, and any other is converted to this form. */
    private static final Pattern SHORT_FORM = Pattern.compile("\\d+([kmghs]|[num]s)?");

    private final Config config;
    private final SettingsFile source;
    private final Map<String, Setting> declared = new TreeMap<>();

    private List<String> missing = new ArrayList<>();
    private BiConsumer<String, Setting> onDeclared = (name, setting) -> {};

    private Settings(final Config config, final SettingsFile source)
    {
        this.config = config;
        this.source = source;
    }

    /** Reads settings, and prints the warnings about the file on standard error. */
    public static Settings of(final Path fileOrNull, final Map<String, String> overrides)
    {
        return of(fileOrNull, overrides, Settings::printWarning);
    }

    /**
     * @param fileOrNull HOCON, which may contain {@code include} and {@code ${ENVIRONMENT}}; or JSON or properties.
     * @param overrides  names and values that take precedence over the file.
     * @param warnings   receives a code and a sentence for each part of the file that has no effect.
     */
    public static Settings of(
        final Path fileOrNull, final Map<String, String> overrides, final Consumer<String> warnings)
    {
        try
        {
            Config config = ConfigFactory.empty();
            for (final Map.Entry<String, String> override : overrides.entrySet())
            {
                config = config.withValue(TextFile.strip(override.getKey()),
                    ConfigValueFactory.fromAnyRef(override.getValue(), "command line"));
            }
            final SettingsFile source = new SettingsFile(warnings);
            return new Settings(fileOrNull == null ? config : config.withFallback(source.read(fileOrNull)), source);
        }
        catch (final ConfigException ex)
        {
            throw new CodedException(CONFIG_MALFORMED, HoconErrors.sentenceOf(ex), ex);
        }
    }

    /** Returns these settings with a further file, whose values count where these have none. */
    public Settings over(final Path fileOrNull)
    {
        try
        {
            return fileOrNull == null ? this : new Settings(config.withFallback(source.read(fileOrNull)), source);
        }
        catch (final ConfigException ex)
        {
            throw new CodedException(CONFIG_MALFORMED, HoconErrors.sentenceOf(ex), ex);
        }
    }

    /**
     * Returns the settings of one of several nodes in this process. Each setting that the node reads counts as declared
     * here too, unless it is fixed.
     *
     * @param fixed    values that take precedence over the given ones.
     * @param defaults values that replace the node's defaults.
     */
    public Settings part(final Map<String, String> fixed, final Map<String, String> defaults)
    {
        final Settings part = new Settings(ConfigFactory.parseMap(fixed, "the server").withFallback(config)
            .withFallback(ConfigFactory.parseMap(defaults, SettingDescription.SERVER_DEFAULT)), source);
        part.missing = missing;
        part.onDeclared = (name, setting) ->
        {
            if (!fixed.containsKey(name))
            {
                declared.putIfAbsent(name, setting);
            }
        };
        return part;
    }

    /** True if a setting has a value other than by its declared default. */
    public boolean isGiven(final String name)
    {
        return config.hasPath(name);
    }

    /** Rejects a setting if it is given. @param sentence names the reason. */
    public void rejectGiven(final String name, final String sentence)
    {
        if (config.hasPath(name))
        {
            throw error(SETTINGS_CONTRADICT, name, sentence);
        }
    }

    /** Prints a warning about a settings file on standard error. */
    public static void printWarning(final String warning)
    {
        System.err.println("muster: " + warning);
    }

    /** Reads text. A setting without a default must be given; it is empty until {@link #validate} reports it. */
    public String text(final String name, final String defaultValue, final String sentence)
    {
        return declareText(name, valueOf(name, defaultValue), defaultValue, sentence);
    }

    /** Reads text whose parts are separated by commas. The file may also give the parts as a list. */
    public String commaSeparated(final String name, final String defaultValue, final String sentence)
    {
        final boolean isList = config.hasPath(name) && config.getValue(name).valueType() == ConfigValueType.LIST;
        final String value = !isList ? valueOf(name, defaultValue) :
            config.getList(name).stream().map((part) -> textOf(name, part)).collect(Collectors.joining(","));
        if (value.contains(";"))
        {
            warn(ErrorCode.VALUE_DOUBTFUL, name, "the semicolon is part of a value; only commas separate values");
        }
        return declareText(name, value, defaultValue, sentence);
    }

    /**
     * Reads the path of a file or a directory that the process only reads. A relative path that the working directory
     * lacks is also found beside the settings file that names it.
     */
    public String file(final String name, final String defaultValue, final String sentence)
    {
        return declareText(name, located(name, valueOf(name, defaultValue)), defaultValue, sentence);
    }

    /** Reads a {@link JarList}, and finds each jar as {@link #file} does. The default is empty. */
    public String jars(final String name, final String sentence)
    {
        return JarList.of(commaSeparated(name, "", sentence)).stream().map((jar) -> located(name, jar.toString()))
            .collect(Collectors.joining(","));
    }

    private String located(final String name, final String path)
    {
        return path.isEmpty() || !config.hasPath(name) || new File(path).exists() ? path :
            source.fileOf(config.getValue(name)).map((file) -> file.toAbsolutePath().resolveSibling(path))
            .filter(Files::exists).map(Path::toString).orElse(path);
    }

    private String declareText(final String name, final String value, final String defaultValue, final String sentence)
    {
        if (IN_QUOTES.matcher(value).matches() || !value.isEmpty() && TYPOGRAPHIC_QUOTES.indexOf(value.charAt(0)) >= 0)
        {
            throw error(SETTING_MALFORMED, name,
                "the quotes would be part of the value; only \" encloses a text, and only in .conf and .json files");
        }
        HomePaths.doubtOf(value).ifPresent((doubt) -> warn(ErrorCode.VALUE_DOUBTFUL, name, doubt));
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
        final String text = unquotedValueOf(name, Integer.toString(defaultValue));
        final long value = parsed(name, text, UnitParser::wholeNumber);
        inRange(name, text, value, new Range(min, max, Integer.toString(min), Integer.toString(max)));
        declare(name, Long.toString(value), defaultValue + ", " + min + " to " + max, sentence);
        return (int)value;
    }

    /** Reads a duration in a form of {@link UnitParser#durationNs}. */
    public long durationNs(
        final String name, final String defaultValue, final String min, final String max, final String sentence)
    {
        final String text = unquotedValueOf(name, defaultValue);
        final long value = parsed(name, text, UnitParser::durationNs);
        inRange(name, text, value, new Range(UnitParser.durationNs(min), UnitParser.durationNs(max), min, max));
        final String shown = SHORT_FORM.matcher(text).matches() ? text : UnitParser.durationText(value);
        declare(name, shown, defaultValue + ", " + min + " to " + max, sentence);
        return value;
    }

    /** Reads a size in a form of {@link UnitParser#bytes}. */
    public long bytes(
        final String name, final String defaultValue, final String min, final String max, final String sentence)
    {
        final String text = unquotedValueOf(name, defaultValue);
        final long value = parsed(name, text, UnitParser::bytes);
        inRange(name, text, value, new Range(UnitParser.bytes(min), UnitParser.bytes(max), min, max));
        final String shown = SHORT_FORM.matcher(text).matches() ? text : UnitParser.bytesText(value);
        declare(name, shown, defaultValue + ", " + min + " to " + max, sentence);
        return value;
    }

    public boolean flag(final String name, final boolean defaultValue, final String sentence)
    {
        final String text = unquotedValueOf(name, Boolean.toString(defaultValue));
        final boolean value = switch (text.toLowerCase(Locale.ROOT))
        {
            case "true", "yes", "on", "1" -> true;
            case "false", "no", "off", "0" -> false;
            default -> throw error(SETTING_MALFORMED, name, quoted(text) + " is not true or false");
        };
        declare(name, Boolean.toString(value), Boolean.toString(defaultValue), sentence);
        return value;
    }

    /**
     * Reads a flag whose behaviour is always on. It may still be given as true, and is not listed.
     *
     * @param step for an operator that asks for false.
     * @return true if it is given.
     */
    public boolean alwaysOn(final String name, final String step)
    {
        if (!flag(name, true, UNLISTED))
        {
            throw error(SETTINGS_CONTRADICT, name, "cannot be turned off; " + step);
        }
        return isGiven(name);
    }

    /** Reads one of the constants of an enum, in either case. */
    public <E extends Enum<E>> E choice(final String name, final E defaultValue, final String sentence)
    {
        final List<String> words = Stream.of(defaultValue.getDeclaringClass().getEnumConstants())
            .map(Settings::wordOf)
            .toList();
        final String text = unquotedValueOf(name, wordOf(defaultValue)).toLowerCase(Locale.ROOT);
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

    /** Warns about a setting, with its file and line. */
    public void warn(final ErrorCode code, final String name, final String sentence)
    {
        source.warn(error(code, name, sentence).getMessage());
    }

    /** Warns about each of some settings that is given, although the setting that they depend on is off. */
    public void warnOfUnused(final String needed, final boolean isOn, final String... names)
    {
        Stream.of(names).filter((name) -> !isOn && !valueOf(name, "").isEmpty())
            .forEach((name) -> warn(ErrorCode.VALUE_IGNORED, name, "has no effect without " + needed));
    }

    /** True if a size is given as a number alone. */
    public boolean lacksUnit(final String name)
    {
        return unquotedValueOf(name, "").matches(".*\\d");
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
                throw SETTING_UNKNOWN.exception(SettingsFile.placeOf(given.getValue()) + ": " + name +
                    ": there is no such setting" + (nearest == null ? "" : "; did you mean " + nearest + "?"));
            }
        }
    }

    /** Returns all settings as a valid settings file: {@code name = value  # (default, range) description}. */
    public String toText()
    {
        final StringBuilder page = new StringBuilder();
        listed().forEach((entry) -> page.append(entry.getValue().line(entry.getKey())).append('\n'));
        return page.toString();
    }

    /** Returns all declared settings, sorted by name. Secrets are masked. */
    public List<SettingDescription> describe()
    {
        return listed().map((entry) -> new SettingDescription(
            entry.getKey(), entry.getValue().value(), entry.getValue().range(), entry.getValue().sentence(),
            sourceOf(entry.getKey()))).toList();
    }

    /** Returns the given values by name, for a process that passes them on. A list is separated by commas. */
    public Map<String, String> given()
    {
        return config.entrySet().stream().map((given) -> String.join(".", ConfigUtil.splitPath(given.getKey())))
            .collect(Collectors.toMap((name) -> name, (name) -> commaSeparated(name, "", "")));
    }

    private Stream<Map.Entry<String, Setting>> listed()
    {
        return declared.entrySet().stream().filter((entry) -> !entry.getValue().sentence().equals(UNLISTED));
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
        return textOf(name, config.getValue(name));
    }

    private String textOf(final String name, final ConfigValue value)
    {
        if (value.valueType() == ConfigValueType.OBJECT || value.valueType() == ConfigValueType.LIST)
        {
            throw error(SETTING_MALFORMED, name, "expected a single value, not a group or a list");
        }
        if (value.valueType() == ConfigValueType.NULL)
        {
            throw error(SETTING_MALFORMED, name, "a list must not contain null");
        }
        // Only getString returns a number as it was written. The number's value would turn 30.000 into 30.
        final String text = TextFile.strip(value.atKey("value").getString("value"));
        if (text.indexOf(TextFile.UNKNOWN) >= 0)
        {
            throw error(SETTING_MALFORMED, name, "the value has characters in an unknown encoding; use UTF-8");
        }
        return text;
    }

    /** Quotes remain in a value from a .properties file or a file of variables. Around a number they mean nothing. */
    private String unquotedValueOf(final String name, final String defaultValue)
    {
        final String text = valueOf(name, defaultValue);
        final Matcher inQuotes = IN_QUOTES.matcher(text);
        return inQuotes.matches() ? TextFile.strip(inQuotes.group(2)) : text;
    }

    private void declare(final String name, final String value, final String range, final String sentence)
    {
        declared.put(name, new Setting(value, range, sentence));
        onDeclared.accept(name, declared.get(name));
    }

    private long parsed(final String name, final String text, final NumberParser parser)
    {
        try
        {
            return parser.parse(text);
        }
        catch (final IllegalArgumentException ex)
        {
            throw error(SETTING_MALFORMED, name, quoted(text) + " " + ex.getMessage());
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
        return config.hasPath(name) ? SettingsFile.placeOf(config.getValue(name)) + ": " : "";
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
            final boolean plain = value.matches("[A-Za-z0-9_./-]+") && !value.contains("//");
            return name + " = " + (plain ? value : ConfigUtil.quoteString(value)) + "  # (" + range + ") " + sentence;
        }
    }
}
