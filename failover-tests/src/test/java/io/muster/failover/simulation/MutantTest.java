package io.muster.failover.simulation;

import io.muster.failover.simulation.mutant.Mutant;
import io.muster.failover.simulation.mutant.MutantRunner;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The simulation finds inserted defects: some in {@link MutantIT}, all with {@code simulate --mutants}. */
class MutantTest
{
    private static final int MUTANTS_MIN = 20;

    private final List<Mutant> mutants = Mutant.all();

    @Test
    void shouldListDefectsWhoseTextOccursOnceInTheSource() throws IOException
    {
        final Path root = Path.of(System.getProperty("muster.root"));
        final Set<String> names = new HashSet<>();
        for (final Mutant mutant : mutants)
        {
            assertEquals(1, mutant.countIn(Files.readString(root.resolve(mutant.file()))), mutant.name());
            assertTrue(names.add(mutant.name()) && !mutant.text().equals(mutant.replacement()), mutant.name());
        }
        assertTrue(mutants.size() >= MUTANTS_MIN);
    }

    static void assertFound(final String name, final int seeds)
    {
        final Mutant mutant = Mutant.all().stream().filter((it) -> it.name().equals(name)).findFirst().orElseThrow();
        final MutantRunner.MutantResult result = new MutantReport(System.out).run(mutant, seeds);

        assertTrue(result.isFound(), result::sentence);
    }
}
