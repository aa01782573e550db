package io.muster.replay.release;

import io.muster.console.Muster;
import io.muster.match.rating.Rating;
import io.muster.match.rating.RatingFile;
import io.muster.replay.incident.Incident;
import io.muster.replay.log.LogDirectory;
import io.muster.replay.state.ReplayedMaster;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import static io.muster.replay.release.Release.ADVICE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/** Opens the files of a release, and expects the digests and contents that its own build gave. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ReleaseContract
{
    private Release release;
    /** The position and the digest after each entry of the log. */
    private List<String> digests;

    abstract String commit();

    @BeforeAll
    void unpack(@TempDir final Path dir) throws IOException
    {
        release = new Release(commit(), dir);
        digests = Files.readAllLines(release.path("expected/digests.txt"));
    }

    @Test
    void shouldHaveTheSameDigestAfterEachEntryOfTheLog()
    {
        assertDigests(release, digests);
    }

    static void assertDigests(final Release release, final List<String> digests)
    {
        try (ReplayedMaster master =
            new ReplayedMaster(LogDirectory.open(release.path("data/master-0")), UnaryOperator.identity()))
        {
            for (final String expected : digests)
            {
                assertTrue(master.step(), "the log ends early");
                assertEquals(expected, master.position() + " " + Long.toHexString(master.engine().digest()), ADVICE);
            }
            assertFalse(master.step());
        }
    }

    /** The commands read the log, the snapshot, the backup, and the captures with their journals. */
    @TestFactory
    Stream<DynamicTest> shouldPrintTheSameContents() throws IOException
    {
        return release.commands().stream().map((command) -> dynamicTest(
            command, () -> Release.assertContains(command, release.expected(command), release.actual(command))));
    }

    @ParameterizedTest
    @ValueSource(strings = { "BeginOperation", "Create" })
    void shouldDumpTheCommandsOfOperatorsAndNestedRequestsByTheirType(final String type)
    {
        final StringWriter out = new StringWriter();
        Muster.run(new PrintWriter(out), new PrintWriter(new StringWriter()),
            "log", "dump", release.path("data/master-0").toString(), "--type", type);

        assertTrue(out.toString().contains(type + " "), out::toString);
        assertFalse(out.toString().contains("UserEnter"), out::toString);
    }

    @Test
    void shouldReplayTheIncident()
    {
        final Incident.ReplayResult end = Incident.read(release.path("incident.muster")).replay();

        assertEquals(end.recordedDigest(), end.digest(), ADVICE);
        assertTrue(digests.contains(end.position() + " " + Long.toHexString(end.digest())), ADVICE);
    }

    @Test
    void shouldLoadTheRatings() throws IOException
    {
        final Map<Long, Rating> ratings = new TreeMap<>();
        final List<String> lines = new ArrayList<>();
        try (RatingFile file = new RatingFile(release.path("data/ratings/match-1.txt"),
            Assertions::fail, Assertions::fail))
        {
            lines.add(Long.toString(file.load(ratings)));
        }
        ratings.forEach((key, it) -> lines.add(key + " " + it.mean() + " " + it.deviation() + " " + it.volatility()));

        assertEquals(Files.readAllLines(release.path("expected/ratings.txt")), lines, ADVICE);
    }
}
