package io.muster.node.settings;

import com.fasterxml.jackson.core.JsonToken;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderClasspath;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigIncluderURL;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigUtil;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a settings file and the files that it includes. The extension selects JSON, Java properties or HOCON. */
final class SettingsFile
{
    private static final int ASSIGNMENTS_MAX = 2_000;
    private static final List<String> EXTENSIONS = List.of(".conf", ".json", ".properties");
    private static final String WORDS = "(?:[^\"$#/{}\\[\\]=:,\\n]|/(?!/))++";
    /**
     * In HOCON a comma ends a value. Where no further assignment follows it, as in {@code 30,000}, it belongs to the
     * value, which is the second group. The other alternatives pass over quoted texts and comments.
     */
    private static final Pattern WITH_COMMAS = Pattern.compile(
        "(?s)\"\"\".*?\"{3,}|\"(?:[^\"\\\\]|\\\\.)*+\"|(?:#|//)[^\\n]*+|([=:])" +
        "(" + WORDS + "(?:,(?!\\h*+(?:[\\n#}]|//|\\z))" + WORDS + ")++)(?=[\\n#}]|//|\\z)(?!\\s*+[{=:])");

    private final Consumer<String> warnings;
    private final Deque<Path> including = new ArrayDeque<>();
    private final List<Path> parsedFiles = new ArrayList<>();
    private final List<SettingsDoubts> hoconFiles = new ArrayList<>();

    SettingsFile(final Consumer<String> warnings)
    {
        this.warnings = warnings;
    }

    /** Returns the settings, with substitutions resolved. @throws CodedException CONFIG_MISSING, CONFIG_MALFORMED. */
    Config read(final Path file)
    {
        if (!isReadable(file))
        {
            throw ErrorCode.CONFIG_MISSING.exception(
                "there is no readable settings file " + file.toAbsolutePath() + ": " + problemOf(file));
        }
        hoconFiles.clear();
        try
        {
            final Config config = parse(file).resolve();
            hoconFiles.forEach((doubts) -> doubts.checkRepeated(config));
            return withSplitKeys(config);
        }
        catch (final StackOverflowError ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(file + ": groups are nested too deeply");
        }
    }

    void warn(final String warning)
    {
        warnings.accept(warning);
    }

    /** Returns the file that has a value. It is empty for the command line and for an environment variable. */
    Optional<Path> fileOf(final ConfigValue value)
    {
        return parsedFiles.stream().filter((file) -> placeOf(value).startsWith(file + ":")).findFirst();
    }

    /** Returns the file and line of a value, as in {@code node.conf:3}. */
    static String placeOf(final ConfigValue value)
    {
        return value.origin().description().replaceFirst(": (\\d+)(-\\d+)?$", ":$1");
    }

    private static boolean isReadable(final Path file)
    {
        return Files.isReadable(file) && !Files.isDirectory(file);
    }

    private static String problemOf(final Path file)
    {
        return Files.isDirectory(file) ? "it is a directory" :
            Files.notExists(file) ? "it does not exist" : "this user has no permission to read it";
    }

    private Config parse(final Path file)
    {
        final String text = TextFile.read(file, TextFile.SMALL_BYTES_MAX, ErrorCode.CONFIG_MALFORMED);
        parsedFiles.add(file);
        final String name = file.toString().toLowerCase(Locale.ROOT);
        if (name.endsWith(".json"))
        {
            return configOf(file, assignmentsOf(new JsonFile(file, text)));
        }
        if (name.endsWith(".properties"))
        {
            return configOf(file, propertiesOf(file, text));
        }
        final String quoted = WITH_COMMAS.matcher(text).replaceAll((it) -> Matcher.quoteReplacement(
            it.group(1) == null ? it.group() : it.group(1) + ConfigUtil.quoteString(TextFile.strip(it.group(2)))));
        including.push(file.toAbsolutePath().normalize());
        final Config config = ConfigFactory.parseString(quoted,
            ConfigParseOptions.defaults().setOriginDescription(file.toString()).setIncluder(new Includer(file)));
        including.pop();
        final SettingsDoubts doubts = new SettingsDoubts(file, quoted, warnings);
        doubts.checkHocon();
        hoconFiles.add(doubts);
        return config;
    }

    private List<Assignment> propertiesOf(final Path file, final String text)
    {
        final List<Assignment> assignments = new ArrayList<>();
        try
        {
            new Properties()
            {
                @Override
                public Object put(final Object name, final Object value)
                {
                    return assignments.add(new Assignment(name.toString(), value, Assignment.NO_LINE));
                }
            }.load(new StringReader(text.replace('\u00A0', ' ')));
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(
                file + ": a backslash and u need four hexadecimal digits; write a backslash twice", ex);
        }
        if (assignments.stream().anyMatch((it) -> it.name().matches("include|[;/].*|.*[{}\\[\\]\"].*")))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(file + ": each line of a .properties file is NAME = VALUE with" +
                " the whole name, or a comment with #; for braces, quoted names and include, rename the file to .conf");
        }
        new SettingsDoubts(file, text, warnings).checkProperties();
        return assignments;
    }

    private static List<Assignment> assignmentsOf(final JsonFile json)
    {
        final List<Assignment> assignments = new ArrayList<>();
        String listPointer = null;
        List<String> list = null;
        for (final JsonFile.Value value : json.values())
        {
            final String name = value.pointer().replace('/', '.').replaceFirst("^\\.", "");
            final String text = value.token() == JsonToken.VALUE_NULL ? null : value.text();
            if (name.isEmpty() && value.token() != JsonToken.START_OBJECT)
            {
                throw json.malformed("", "expected an object in braces");
            }
            if (list != null && value.pointer().startsWith(listPointer))
            {
                if (!value.token().isScalarValue())
                {
                    throw json.malformed(value.pointer(), "expected a single value, not a group or a list");
                }
                list.add(text);
            }
            else if (value.token() == JsonToken.START_ARRAY)
            {
                listPointer = value.pointer() + "/";
                list = new ArrayList<>();
                assignments.add(new Assignment(name, list, value.line()));
            }
            else if (value.token().isScalarValue())
            {
                assignments.add(new Assignment(name, text, value.line()));
            }
        }
        return assignments;
    }

    private Config configOf(final Path file, final List<Assignment> assignments)
    {
        if (assignments.size() > ASSIGNMENTS_MAX)
        {
            throw ErrorCode.CONFIG_MALFORMED.exception(file + " has more than " + ASSIGNMENTS_MAX + " settings");
        }
        Config config = ConfigFactory.empty();
        for (final Assignment assignment : assignments)
        {
            if (config.hasPathOrNull(pathOf(assignment.name())))
            {
                new SettingsDoubts(file, "", warnings).warnOfRepeated(assignment.name());
            }
            config = config.withValue(pathOf(assignment.name()), ConfigValueFactory.fromAnyRef(assignment.value())
                .withOrigin(ConfigOriginFactory.newSimple(file.toString()).withLineNumber(assignment.line())));
        }
        return config;
    }

    private static String pathOf(final String name)
    {
        return ConfigUtil.joinPath(name.split("\\.", -1));
    }

    /** For the library, {@code "node.id"} in quotes is one key with a dot, which no setting would ever read. */
    private static Config withSplitKeys(final Config parsed)
    {
        Config config = parsed;
        for (final Map.Entry<String, ConfigValue> entry : parsed.entrySet())
        {
            final String path = pathOf(String.join(".", ConfigUtil.splitPath(entry.getKey())));
            if (!path.equals(entry.getKey()))
            {
                if (config.hasPath(path))
                {
                    throw ErrorCode.CONFIG_MALFORMED.exception(placeOf(entry.getValue()) + ": " + path +
                        " is given with and without quotes; see also " + placeOf(config.getValue(path)));
                }
                config = config.withoutPath(entry.getKey()).withValue(path, entry.getValue());
            }
        }
        return config;
    }

    /** Reads the includes of one file. The library's own includer skips a missing file, and checks no encoding. */
    private final class Includer
        implements ConfigIncluder, ConfigIncluderFile, ConfigIncluderURL, ConfigIncluderClasspath
    {
        private final Path parent;

        Includer(final Path parent)
        {
            this.parent = parent;
        }

        @Override
        public ConfigIncluder withFallback(final ConfigIncluder fallback)
        {
            return this;
        }

        @Override
        public ConfigObject include(final ConfigIncludeContext context, final String name)
        {
            try
            {
                return includeURL(context, URI.create(name).toURL());
            }
            catch (final MalformedURLException | IllegalArgumentException notUrl)
            {
                final Path file = parent.resolveSibling(name);
                return candidates(file).isEmpty() ? library(file + ": " + problemOf(file),
                    (options) -> ConfigFactory.parseResourcesAnySyntax(name, options)) : files(file);
            }
        }

        @Override
        public ConfigObject includeFile(final ConfigIncludeContext context, final File file)
        {
            return files(file.toPath());
        }

        @Override
        public ConfigObject includeURL(final ConfigIncludeContext context, final URL url)
        {
            return url.getProtocol().equals("file") ?
                files(Path.of(URLDecoder.decode(url.getPath().replace("+", "%2B"), StandardCharsets.UTF_8))) :
                library(url + ": it cannot be loaded", (options) -> ConfigFactory.parseURL(url, options));
        }

        @Override
        public ConfigObject includeResources(final ConfigIncludeContext context, final String name)
        {
            return library(name + ": it is not on the class path",
                (options) -> ConfigFactory.parseResourcesAnySyntax(name, options));
        }

        /** A name without a known extension stands for a file of each format. */
        private List<Path> candidates(final Path file)
        {
            final List<Path> extended = EXTENSIONS.stream().anyMatch(file.toString()::endsWith) ? List.of() :
                EXTENSIONS.stream().map((end) -> Path.of(file + end)).filter(SettingsFile::isReadable).toList();
            return extended.isEmpty() && isReadable(file) ? List.of(file) : extended;
        }

        private ConfigObject files(final Path named)
        {
            final List<Path> files = candidates(named);
            if (files.isEmpty())
            {
                throw refusal(named + ": " + problemOf(named));
            }
            Config config = ConfigFactory.empty();
            for (final Path file : files)
            {
                if (including.contains(file.toAbsolutePath().normalize()))
                {
                    throw ErrorCode.CONFIG_MALFORMED.exception(parent + ": " + file + " includes itself");
                }
                config = config.withFallback(parse(file));
            }
            return config.root();
        }

        private ConfigObject library(final String problem, final Function<ConfigParseOptions, Config> parser)
        {
            try
            {
                return parser.apply(ConfigParseOptions.defaults().setAllowMissing(false)).root();
            }
            catch (final ConfigException.IO ex)
            {
                throw refusal(problem);
            }
        }

        private CodedException refusal(final String problem)
        {
            return ErrorCode.CONFIG_MALFORMED.exception(parent + ": cannot include " + problem);
        }
    }
}
