package io.muster.match.rating;

import io.muster.node.Await;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class RatingFileTest
{
    private static final int DAYS = 365;
    private static final int RESULTS_A_DAY = 200;
    private static final int VISITORS = 500;

    @TempDir
    private Path dir;

    /** The lines of these results have 11 MB. */
    @Test
    void shouldStayBoundedAndLoseNothingInAYearWithoutARestart() throws IOException
    {
        final Path file = dir.resolve("ratings.txt");
        final Random random = new Random(1);
        final Map<Long, Rating> expected = new HashMap<>(Map.of(-1L, ratingOf(random)));
        long resultSeq = 1;
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            store.load(new HashMap<>());
            store.save(resultSeq, Map.copyOf(expected));
            for (int i = 0; i < DAYS * RESULTS_A_DAY; i++)
            {
                final long winner = random.nextInt(VISITORS);
                final Map<Long, Rating> changed = Map.of(winner, ratingOf(random), winner + 1, ratingOf(random));
                expected.putAll(changed);
                store.save(++resultSeq, changed);
            }
            final String lastSeq = " " + resultSeq + " ";
            Await.until(60, () -> "the last result", () -> endOf(file).contains(lastSeq));
        }

        assertTrue(Files.size(file) < RatingFile.GROWTH_BYTES_MIN + VISITORS * 100);
        final Map<Long, Rating> loaded = new HashMap<>();
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            assertEquals(resultSeq, store.load(loaded));
        }
        assertEquals(expected, loaded);
    }

    private static Rating ratingOf(final Random random)
    {
        return new Rating(random.nextDouble(3_000), random.nextDouble(350), random.nextDouble());
    }

    private static String endOf(final Path file)
    {
        try (InputStream in = Files.newInputStream(file))
        {
            in.skip(Math.max(0, Files.size(file) - 200));
            return new String(in.readAllBytes(), StandardCharsets.US_ASCII);
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
    }

    @Test
    void shouldWriteAllRatingsAgainWhenTheFileIsDeletedOrReplaced() throws IOException
    {
        final Path file = dir.resolve("ratings").resolve("ratings.txt");
        final Rating rating = ratingOf(new Random(1));
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            store.load(new HashMap<>());
            store.save(1, Map.of(1L, rating, 2L, rating));
        }
        final List<String> warnings = new CopyOnWriteArrayList<>();
        try (RatingFile store = new RatingFile(file, warnings::add, Assertions::fail))
        {
            store.load(new HashMap<>());
            Files.move(file.getParent(), dir.resolve("away"));
            Await.until(60, () -> "a new file, without a new result", () -> warnings.size() == 1);
            Files.move(Files.createFile(dir.resolve("empty")), file, StandardCopyOption.ATOMIC_MOVE);
            store.save(2, Map.of(2L, Rating.NEW_PLAYER));
        }

        final Map<Long, Rating> loaded = new HashMap<>();
        try (RatingFile store = new RatingFile(file, Assertions::fail, Assertions::fail))
        {
            assertEquals(2, store.load(loaded));
        }
        assertEquals(Map.of(1L, rating, 2L, Rating.NEW_PLAYER), loaded);
        assertEquals(2, warnings.stream().filter((line) -> line.startsWith("M0880 " + file)).count());
    }

    @Test
    void shouldFailIfADeletedFileCannotBeWrittenAgain() throws IOException
    {
        final Path file = dir.resolve("ratings.txt");
        final List<Throwable> failures = new CopyOnWriteArrayList<>();
        try (RatingFile store = new RatingFile(file, Assertions::fail, failures::add))
        {
            store.load(new HashMap<>());
            Files.createDirectories(dir.resolve("ratings.txt.partial").resolve("obstacle"));
            Files.delete(file);
            store.save(1, Map.of(1L, Rating.NEW_PLAYER));
        }

        assertEquals(List.of(ErrorCode.RATINGS_UNUSABLE),
            failures.stream().map((failure) -> CodedException.of(failure).error()).toList());
        assertFalse(Files.exists(file));
    }
}
