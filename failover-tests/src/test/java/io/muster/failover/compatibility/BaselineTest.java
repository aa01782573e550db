package io.muster.failover.compatibility;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

/**
 * Every name that the user docs of the last release show still exists: see docs/reference/compatibility.md.
 * {@code -Dfreeze=RELEASE} writes the baseline from this build and its docs.
 */
class BaselineTest
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root", ".."));
    private static final String BASELINE = "src/test/resources/baseline.txt";

    @Test
    void shouldHaveEveryNameThatTheDocsOfTheLastReleaseShow(@TempDir final Path folder) throws Exception
    {
        final NameList present = PresentNames.collect(folder);
        new ApiNames(ROOT, present).collect();
        if (System.getProperty("freeze") != null)
        {
            final NameList shown = new NameList();
            present.stream().filter(new ShownNames(ROOT)::contains).forEach((it) -> shown.add(it.subject(), it.name()));
            Files.writeString(Path.of(BASELINE), "# The names that the user docs of release " +
                System.getProperty("freeze") + " show: see BaselineTest.\n" + shown);
        }

        final NameList baseline = NameList.parse(Files.readString(Path.of(BASELINE)));

        assertFalse(baseline.stream().findAny().isEmpty());
        assertEquals(List.of(), baseline.stream().filter((name) -> !present.contains(name)).toList(),
            "bring these names back, or write an upgrade step and delete them from " + BASELINE);
    }
}
