package io.muster.failover.upgrade;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Finds a change that the long tests of upgrades must follow, without compiling the next release. */
class NextReleaseSourcesTest
{
    @Test
    void shouldFindThePlaceOfEachChangeAndEachDefect(@TempDir final Path folder) throws IOException
    {
        final Path sources = folder.resolve("sources");
        final Path changed = folder.resolve("changed");
        NextReleaseSources.write(NextRelease.root(), sources);

        for (final NextReleaseDefect defect : NextReleaseDefect.values())
        {
            final Path file = defect.edit.fileIn(sources.resolve("master"));
            defect.edit.apply(file, changed);
            assertNotEquals(-1, Files.mismatch(file, changed), defect.name());
        }
    }
}
