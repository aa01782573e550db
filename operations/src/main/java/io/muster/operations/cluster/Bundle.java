package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.codecs.MessageLists;
import io.muster.game.Config;
import io.muster.game.old.JarMark;
import io.muster.match.json.JsonDocument;
import io.muster.match.json.JsonValue;
import io.muster.match.language.QueueDefinition;
import io.muster.match.link.CommandPublisher;
import io.muster.match.queue.QueueRegistry;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.text.JsonFile;
import io.muster.node.text.StrayFiles;
import io.muster.node.text.TextFile;
import io.muster.node.version.PageIndex;
import io.muster.node.version.VersionFile;
import io.muster.node.version.ZipFiles;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** The jar of a version, with checked paths, queues and areas. Game nodes check its classes and its balance data. */
public final class Bundle
{
    /** The folder of all that is not code. */
    public static final String ROOT = "muster/";
    public static final String PAGE = ROOT + "page/";
    public static final String BUILDS = ROOT + "builds/";
    public static final String CONFIG = ROOT + "config/";
    public static final String QUEUES = ROOT + "queues/";
    public static final String AREAS = ROOT + "areas/";

    private static final String ENGINES = ROOT + "engine-servers/";
    private static final String JSON = ".json";
    private static final int ENTRIES_MAX = 50_000;
    /** The files of queues and areas have spaces and comments, which the masters do not store. */
    private static final int TEXT_BYTES_MAX = 8 << 20;

    private final Map<String, QueueDefinition> queues = new TreeMap<>();
    private final Map<String, AreaFile> areas = new TreeMap<>();
    private final List<byte[]> definitions = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final PageIndex page;
    private final boolean hasEngineServers;
    /** False for a jar that may have been accepted with a repeated key. */
    private final boolean refusesDoubt;

    /** The fields of an area, as the admin API has them. */
    record AreaFile(
        String game, Integer capacity, Integer reserve, String policy, Integer layersMax, Integer idleMs,
        ObjectNode parameters)
    {
    }

    /** @throws CodedException VERSION_TOO_LARGE, VERSION_INCOMPLETE, or VERSION_INVALID with the file and the cause. */
    public Bundle(final Path file)
    {
        this(file, false);
    }

    private Bundle(final Path file, final boolean isStored)
    {
        try (ZipFile zip = ZipFiles.open(file))
        {
            zip.stream().map(ZipEntry::getName).forEach(Bundle::requireInside);
            requireSize(zip.size(), Math.max(Files.size(file), zip.stream().mapToLong(ZipEntry::getSize).sum()));
            page = PageIndex.ofAll(file);
            page.files().keySet().forEach((path) -> requireInside(path.replaceFirst("^muster/\\w+/", "")));
            hasEngineServers = zip.stream().anyMatch((it) -> it.getName().startsWith(ENGINES));
            refusesDoubt = !isStored && (JarMark.isIn(zip) || JarMark.isDueFor(zip));
            final BiConsumer<String, byte[]> reader = isStored ? this::defineStored : this::define;
            ZipFiles.read(file, (path) -> isIn(QUEUES, path) || isIn(AREAS, path) || isIn(ENGINES, path),
                TEXT_BYTES_MAX).forEach(reader);
            // No record reads a larger file.
            ZipFiles.read(file, (path) -> isIn(CONFIG, path) && zip.getEntry(path).getSize() <= Config.BYTES_MAX,
                VersionFile.BYTES_MAX).forEach(reader);
        }
        catch (final IOException | IllegalArgumentException ex)
        {
            throw ErrorCode.VERSION_INCOMPLETE.exception("the file is no whole jar: " + ex.getMessage(), ex);
        }
    }

    /**
     * Reads a bundle that has been accepted before, perhaps by an earlier release. A file that is not valid any more
     * gives a warning and no definition. The masters keep the definitions with which they have accepted the version.
     */
    public static Bundle accepted(final Path file)
    {
        return new Bundle(file, true);
    }

    private static boolean isIn(final String folder, final String path)
    {
        return path.startsWith(folder) && path.endsWith(JSON) && !StrayFiles.isStray(path);
    }

    /** Throws VERSION_TOO_LARGE beyond a limit. The unpacked files count too, since a server unpacks the page. */
    public static void requireSize(final int files, final long bytes)
    {
        if (bytes > VersionFile.BYTES_MAX || files > ENTRIES_MAX)
        {
            throw tooLarge(files + " files with ", bytes);
        }
    }

    /** Returns VERSION_TOO_LARGE. @param subject precedes the size, such as {@code 3 files with}. */
    public static CodedException tooLarge(final String subject, final long bytes)
    {
        return ErrorCode.VERSION_TOO_LARGE.exception("the version has " + subject + -(-bytes >> 20) +
            " MiB; the limits are " + ENTRIES_MAX + " files and " + (VersionFile.BYTES_MAX >> 20) + " MiB");
    }

    /** Returns the sentence for a leaderboard whose scores a version would read in another way. */
    public static String conflictOf(final String board)
    {
        return "the leaderboard " + board + " has another operator or order; rename it, or run leaderboard delete";
    }

    /** Throws VERSION_INVALID for a path that names no file inside a version on some system. */
    public static void requireInside(final String path)
    {
        if (path.matches("(?s)/.*|[A-Za-z]:.*|.*[\\\\\\p{Cntrl}].*|(.*/)?\\.\\.(/.*)?"))
        {
            throw ErrorCode.VERSION_INVALID.exception(
                "the path " + path.replaceAll("\\p{Cntrl}", "?") + " leaves the version");
        }
    }

    private void defineStored(final String path, final byte[] bytes)
    {
        try
        {
            define(path, bytes);
        }
        catch (final CodedException ex)
        {
            warnings.add(ex.getMessage() + "; the stored version keeps the values that it had");
        }
    }

    private void define(final String path, final byte[] bytes)
    {
        final String file = path.substring(ROOT.length());
        final String name = file.substring(file.indexOf('/') + 1, file.length() - JSON.length());
        try
        {
            final String text = TextFile.decode(file, bytes, ErrorCode.VERSION_INVALID);
            if (path.startsWith(QUEUES))
            {
                queues.put(name, QueueRegistry.read(JsonDocument.of(file, text)));
                queues.get(name).notes.stream().filter((note) -> note.contains(JsonValue.REPEATED))
                    .forEach((note) -> doubt(note, refusesDoubt));
                definitions.add(CommandPublisher.messageOf(QueueRegistry.nameOf(name), queues.get(name)));
            }
            else if (path.startsWith(AREAS))
            {
                areas.put(name, new JsonFile(file, text).as(AreaFile.class));
                definitions.add(AreaChanges.messageOf(
                    name, new ObjectMapper().<ObjectNode>valueToTree(areas.get(name)).removeNulls()));
            }
            SplitNumbers.check(file, text).ifPresent((it) -> doubt(it, false));
        }
        catch (final CodedException ex)
        {
            final String cause = ex.getMessage().substring(ex.error().code().length() + 1);
            throw ErrorCode.VERSION_INVALID.exception(cause.startsWith(file) ? cause : file + ": " + cause, ex);
        }
    }

    private void doubt(final String sentence, final boolean isRefused)
    {
        if (isRefused)
        {
            throw ErrorCode.VERSION_INVALID.exception(sentence);
        }
        warnings.add(ErrorCode.VALUE_DOUBTFUL.code() + " " + sentence);
    }

    /** Returns a code and a sentence for each part of a file that may be misread. */
    public List<String> warnings()
    {
        return warnings;
    }

    boolean hasEngineServers()
    {
        return hasEngineServers;
    }

    /** Returns the files of the page and of the builds that lie outside the bundle. */
    PageIndex page()
    {
        return page;
    }

    /** Returns the queues and the areas, as the masters store them. */
    byte[] definitions()
    {
        return MessageLists.join(definitions);
    }

    /** Returns the games that the queues and the areas name. */
    public List<String> games()
    {
        return Stream.concat(queues.values().stream().map((it) -> it.game), areas.values().stream().map(AreaFile::game))
            .toList();
    }

    /**
     * Checks that each queue and area has a game with the seats that it needs.
     *
     * @param games rows with {@code game}, {@code seatsMin} and {@code seatsMax}; the first row of a game counts.
     * @throws CodedException VERSION_INVALID.
     */
    public void requireGames(final List<ObjectNode> games)
    {
        queues.forEach((name, queue) -> require("queues/" + name, queue.game, games, queue::problemOfSeats));
        areas.forEach((name, area) -> require("areas/" + name, area.game, games, (min, max) ->
            area.capacity >= min && area.capacity <= max ? null :
            area.game + " allows a capacity of " + min + " to " + max + ", not " + area.capacity));
    }

    private static void require(
        final String file,
        final String game,
        final List<ObjectNode> games,
        final BiFunction<Integer, Integer, String> problemOfSeats)
    {
        final ObjectNode row =
            games.stream().filter((it) -> it.path("game").asText().equals(game)).findFirst().orElse(null);
        final String problem = row == null ? "there is no game " + game :
            problemOfSeats.apply(row.path("seatsMin").asInt(), row.path("seatsMax").asInt());
        if (problem != null)
        {
            throw ErrorCode.VERSION_INVALID.exception(file + JSON + ": " + problem);
        }
    }
}
