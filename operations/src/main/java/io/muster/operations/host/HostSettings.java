package io.muster.operations.host;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.muster.node.disk.DurableFiles;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import io.muster.node.text.HomePaths;
import io.muster.node.text.JsonFile;
import io.muster.node.text.TextFile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.muster.node.text.PlainJson.JSON;

/**
 * The settings file of a host agent, in JSON. Only this file names processes and their commands, so no request can run
 * another command.
 *
 * @param host      address on which the agent accepts requests.
 * @param port      its TCP port.
 * @param tokenFile contains the token that requests need.
 * @param directory contains the agent's files: cluster.json and host-audit.jsonl.
 * @param logs      directory with a log file for each process.
 * @param logBytesMax size at which a log is rotated; 0 for never, null for 16 MiB.
 * @param builds    directory with a subdirectory for each build, or null.
 * @param processes commands by the names of processes, each as a list of arguments. {@code {build}} stands for the
 *                  directory of the requested build.
 * @param ofBuilds  commands that are used instead when a build was requested; may be null.
 */
public record HostSettings(
    String host,
    int port,
    String tokenFile,
    String directory,
    String logs,
    @JsonDeserialize(using = JsonFile.Sizes.class) Long logBytesMax,
    String builds,
    Map<String, List<String>> processes,
    Map<String, List<String>> ofBuilds)
{
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final String BUILD = "{build}";
    private static final int PORT_MAX = 65_535;
    private static final long LOG_BYTES_DEFAULT = 16 << 20;
    private static final long LOG_BYTES_MIN = 64 << 10;

    public HostSettings
    {
        logBytesMax = logBytesMax == null ? LOG_BYTES_DEFAULT : logBytesMax;
    }

    /** Reads a file. @throws io.muster.node.error.CodedException CONFIG_MISSING, CONFIG_MALFORMED, SETTING_MISSING. */
    public static HostSettings read(final Path file)
    {
        if (!Files.isReadable(file) || Files.isDirectory(file))
        {
            throw ErrorCode.CONFIG_MISSING.exception("there is no readable settings file " + file.toAbsolutePath());
        }
        final JsonFile json = JsonFile.read(file, TextFile.SMALL_BYTES_MAX);
        final HostSettings settings = json.as(HostSettings.class);
        settings.check(json);
        return settings;
    }

    private void check(final JsonFile json)
    {
        require(json, "host", host != null);
        require(json, "port", port != 0);
        require(json, "tokenFile", tokenFile != null);
        require(json, "directory", directory != null);
        require(json, "logs", logs != null);
        require(json, "processes", processes != null);
        Stream.of(directory, logs, builds).filter(Objects::nonNull).flatMap((path) -> HomePaths.doubtOf(path).stream())
            .forEach((it) -> Settings.printWarning(ErrorCode.VALUE_DOUBTFUL.code() + " " + json.placeOf("") + it));
        if (port < 0 || port > PORT_MAX)
        {
            throw ErrorCode.SETTING_OUT_OF_RANGE.exception(
                json.placeOf("/port") + port + " is not from 1 to " + PORT_MAX);
        }
        if (logBytesMax != 0 && logBytesMax < LOG_BYTES_MIN)
        {
            throw ErrorCode.SETTING_MALFORMED.exception(
                json.placeOf("/logBytesMax") + "expected at least " + LOG_BYTES_MIN + " bytes, or 0 for no limit");
        }
        processes.forEach((name, command) ->
        {
            if (!NAME.matcher(name).matches() || command == null || command.isEmpty() || command.contains(null))
            {
                throw ErrorCode.SETTING_MALFORMED.exception(json.placeOf("/processes/" + name) +
                    "a process needs a name of letters, digits, dots and dashes, and a command");
            }
        });
    }

    private static void require(final JsonFile json, final String key, final boolean isGiven)
    {
        if (!isGiven)
        {
            throw ErrorCode.SETTING_MISSING.exception(json.placeOf("/" + key) + "this setting must be given");
        }
    }

    /** Writes a file. Only its owner can read and change it, because it contains commands. */
    public void write(final Path file) throws IOException
    {
        DurableFiles.writeSecret(file, JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this));
    }

    /** Returns the reason why a build cannot be started, or empty. */
    Optional<String> buildProblem(final String build)
    {
        if (builds == null)
        {
            return Optional.of("this host has no directory of builds");
        }
        return NAME.matcher(build).matches() && Files.isDirectory(Path.of(builds, build)) ? Optional.empty() :
            Optional.of("there is no build '" + build + "' in " + builds);
    }

    /** Returns the command of a process. @param build null for the default one. */
    List<String> command(final String process, final String build)
    {
        if (build == null)
        {
            return processes.get(process);
        }
        final List<String> command = ofBuilds == null ? processes.get(process) :
            ofBuilds.getOrDefault(process, processes.get(process));
        return command.stream().map((part) -> part.replace(BUILD, Path.of(builds, build).toString())).toList();
    }

    Path log(final String process)
    {
        return Path.of(logs, process + ".log");
    }
}
