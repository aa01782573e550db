package io.muster.replay.release;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.muster.console.Muster;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

/** The frozen files of one release, unpacked: the files that it stored, and the output of its commands for them. */
final class Release
{
    static final Path FILES = Path.of("../replay-tools/src/test/resources/releases");
    /** The end of the message of each failure. */
    static final String ADVICE = "Never record the files of a release again: users have stored the same. If the " +
        "master must behave differently, put the change behind the next feature level.";

    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** Fields with the path to which the files were unpacked, or with the source lines of the replaying build. */
    private static final Set<String> LOCAL = Set.of("dir", "directory", "stackTrace");

    private final Path dir;

    /** Unpacks the files of a release into a directory. */
    Release(final String commit, final Path dir) throws IOException
    {
        this(commit, dir, List.of("stored.zip", "expected.zip"));
    }

    Release(final String commit, final Path dir, final List<String> archives) throws IOException
    {
        this.dir = dir;
        for (final String archive : archives)
        {
            unpack(FILES.resolve(commit).resolve(archive));
        }
    }

    private void unpack(final Path archive) throws IOException
    {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive)))
        {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry())
            {
                Files.createDirectories(path(entry.getName()).getParent());
                Files.copy(zip, path(entry.getName()));
            }
        }
    }

    /** Returns an unpacked file, such as {@code data/master-0}. */
    Path path(final String name)
    {
        return dir.resolve(name);
    }

    /** Returns the names of all recorded commands. */
    List<String> commands() throws IOException
    {
        try (Stream<Path> files = Files.list(path("expected")))
        {
            return files.map((file) -> file.getFileName().toString()).filter((name) -> name.endsWith(".args"))
                .map((name) -> name.replace(".args", "")).sorted().toList();
        }
    }

    /** Returns the JSON values that the release printed for a recorded command. */
    List<JsonNode> expected(final String command) throws IOException
    {
        // Releases printed the number of outputs also under the name "words".
        return values(Files.readString(path("expected/" + command + ".out"))
            .replaceAll("\"words\":(?=\\d)", "\"outputs\":"));
    }

    /** Runs a recorded command with this build, and returns the JSON values that it prints. */
    List<JsonNode> actual(final String command) throws IOException
    {
        return values(run(Files.readAllLines(path("expected/" + command + ".args")).toArray(String[]::new))
            .replace(dir + "/", ""));
    }

    /** Runs a command, which must succeed, and returns its output. Arguments may name unpacked directories. */
    String run(final String... arguments)
    {
        final StringWriter out = new StringWriter();
        final StringWriter err = new StringWriter();
        final int status = Muster.run(new PrintWriter(out, true), new PrintWriter(err, true), Stream.of(arguments)
            .map((it) -> it.matches("(data|backups)/.*") ? path(it).toString() : it).toArray(String[]::new));
        assertEquals(0, status, () -> String.join(" ", arguments) + " failed. " + ADVICE + "\n" + err + out);
        return out.toString();
    }

    static List<JsonNode> values(final String json)
    {
        try (JsonParser parser = MAPPER.createParser(json))
        {
            return MAPPER.readValues(parser, JsonNode.class).readAll();
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    /** Checks that this build prints all that the release printed. An object may have further fields. */
    static void assertContains(final String place, final List<JsonNode> expected, final List<? extends JsonNode> actual)
    {
        assertContains(place, MAPPER.createArrayNode().addAll(expected), MAPPER.createArrayNode().addAll(actual));
    }

    static void assertContains(final String place, final JsonNode expected, final JsonNode actual)
    {
        if (expected.isObject())
        {
            expected.properties().stream().filter((field) -> !LOCAL.contains(field.getKey())).forEach((field) ->
                assertContains(place + "." + field.getKey(), field.getValue(), actual.path(field.getKey())));
        }
        else if (expected.isArray() && actual.isArray())
        {
            for (int i = 0; i < Math.min(expected.size(), actual.size()); i++)
            {
                assertContains(place + "[" + i + "]", expected.get(i), actual.get(i));
            }
            assertEquals(expected.size(), actual.size(), place + " has another length than in the release. " + ADVICE);
        }
        else if (!expected.toString().equals(actual.toString()))
        {
            fail(place + " is " + actual + ", and was " + expected + " in the release. " + ADVICE);
        }
    }
}
