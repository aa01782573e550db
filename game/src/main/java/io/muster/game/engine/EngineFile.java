package io.muster.game.engine;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import io.muster.game.AttributeSchema;
import io.muster.game.GameType;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The file {@code engine-servers/NAME.json} of a project. Immutable.
 *
 * @param folder of the build, from the root of the project; empty if the command needs no files.
 * @param warm   the servers that each game node keeps ready.
 */
public record EngineFile(
    String name,
    List<String> command,
    String folder,
    int seats,
    int seatsMin,
    int warm,
    int startSeconds,
    int healthSeconds,
    int graceSeconds,
    long memoryMax,
    List<String> collections,
    Boolean playersMayCreate,
    boolean requiresAccount)
{
    public static final String FOLDER = "engine-servers";
    public static final int BYTES_MAX = 64 << 10;

    /** The placeholders of the ports for players, and their names in the SDK. */
    static final List<String> PORTS = List.of("port", "port2", "port3", "port4");
    /** JSON reads the backslash of {@code out\build} as the start of a control character. */
    static final String BACKSLASH = "has a backslash that JSON reads as an escape; write / or \\\\";

    private static final int WARM_MAX = 1_000;
    private static final int START_SECONDS_MAX = GameType.START_TIMEOUT_MS_MAX / 2_000;
    private static final long MEMORY_MIN = 16 << 20;
    private static final String SDK_PORT = "sdkPort";
    /** A dollar sign marks a variable of a shell. */
    private static final Pattern PLACEHOLDER = Pattern.compile("(?<!\\$)\\{(\\w+)}");

    /** The file as written. A missing key is null. */
    private record WrittenFile(
        List<String> command,
        String folder,
        Integer seats,
        Integer seatsMin,
        Integer warm,
        Integer startSeconds,
        Integer healthSeconds,
        Integer graceSeconds,
        @JsonDeserialize(using = JsonFile.Sizes.class) Long memoryMax,
        List<String> collections,
        Boolean playersMayCreate,
        Boolean requiresAccount)
    {
    }

    /** @param fileName such as {@code arena.json}. @throws CodedException VERSION_INVALID. */
    public static EngineFile read(final String fileName, final String text)
    {
        try
        {
            return of(fileName.replaceFirst("(?i)\\.json$", ""), new JsonFile(FOLDER + "/" + fileName, text));
        }
        catch (final CodedException ex)
        {
            throw ErrorCode.VERSION_INVALID.exception(ex.getMessage().substring(ex.error().code().length() + 1), ex);
        }
    }

    private static EngineFile of(final String name, final JsonFile json)
    {
        final WrittenFile file = json.as(WrittenFile.class);
        require(json, "", name.matches("[a-z0-9-]{1,16}"), "the file's name names the game: 1 to 16 of a-z 0-9 -");
        require(json, "", file.command != null && file.seats != null, "the keys command and seats are required");
        final int seats = number(json, "seats", file.seats, 0, 1, GameType.SEATS_MAX);
        final long memoryMax = Objects.requireNonNullElse(file.memoryMax, 4L << 30);
        require(json, "/memoryMax", memoryMax >= MEMORY_MIN, "expected a size from \"16MiB\" on");
        final List<String> collections = Objects.requireNonNullElse(file.collections, List.of());
        require(json, "/collections", collections.size() <= GameType.COLLECTIONS_MAX &&
            collections.stream().allMatch((it) -> it != null && AttributeSchema.isWord(it) && !it.startsWith(".")),
            "expected at most " + GameType.COLLECTIONS_MAX + " names, each 1 to 12 of a-z 0-9 - _ .");

        return new EngineFile(name, commandOf(json, file.command), folderOf(json, file.folder), seats,
            number(json, "seatsMin", file.seatsMin, 1, 1, seats),
            number(json, "warm", file.warm, 2, 0, WARM_MAX),
            number(json, "startSeconds", file.startSeconds, 60, 1, START_SECONDS_MAX),
            number(json, "healthSeconds", file.healthSeconds, 30, 0, GameType.GRACE_SECONDS_MAX),
            number(json, "graceSeconds", file.graceSeconds, 120, 1, GameType.GRACE_SECONDS_MAX),
            memoryMax, collections.stream().distinct().toList(), file.playersMayCreate,
            Boolean.TRUE.equals(file.requiresAccount));
    }

    private static List<String> commandOf(final JsonFile json, final List<String> words)
    {
        require(json, "/command", !words.isEmpty() &&
            words.stream().allMatch((it) -> it != null && !it.contains("\0")) &&
            !words.get(0).isBlank(), "expected the program and its arguments, each in quotes of its own");
        words.stream().flatMap((word) -> PLACEHOLDER.matcher(word).results()).forEach((found) ->
            require(json, "/command", PORTS.contains(found.group(1)) || found.group(1).equals(SDK_PORT),
            "there is no " + found.group() + "; the placeholders are {port}, {port2} to {port4}, and {sdkPort}"));
        return List.copyOf(words);
    }

    /** The root of a project also has its secrets and its data, so the root is no build. */
    private static String folderOf(final JsonFile json, final String given)
    {
        final String folder = given == null ? "" : given.replace('\\', '/').replaceAll("^(\\./)+|/+$", "");
        require(json, "/folder", folder.chars().allMatch((c) -> c >= ' '), "the path " + BACKSLASH);
        require(json, "/folder", given == null || !folder.contains(":") &&
            Stream.of(folder.split("/", -1)).noneMatch((step) -> step.matches("\\.{0,2}")),
            "expected a folder inside the project, such as \"build/server\"");
        return folder;
    }

    private static int number(
        final JsonFile json, final String key, final Integer given, final int absent, final int min, final int max)
    {
        final int value = Objects.requireNonNullElse(given, absent);
        require(json, "/" + key, value >= min && value <= max, "expected " + min + " to " + max);
        return value;
    }

    private static void require(final JsonFile json, final String pointer, final boolean holds, final String cause)
    {
        if (!holds)
        {
            throw json.malformed(pointer, cause);
        }
    }

    /** Returns the number of ports for players that a server needs. */
    int portCount()
    {
        return 1 + command.stream().flatMap((word) -> PLACEHOLDER.matcher(word).results())
            .mapToInt((found) -> PORTS.indexOf(found.group(1))).reduce(0, Math::max);
    }

    List<String> commandWith(final List<Integer> ports, final int sdkPort)
    {
        return command.stream().map((word) -> PLACEHOLDER.matcher(word).replaceAll((found) ->
            String.valueOf(found.group(1).equals(SDK_PORT) ? sdkPort : ports.get(PORTS.indexOf(found.group(1))))))
            .toList();
    }
}
