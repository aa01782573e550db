package io.muster.failover.simulation;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.console.command.JsonFileOption;
import io.muster.failover.simulation.mutant.Mutant;
import io.muster.failover.simulation.mutant.MutantRunner;
import io.muster.failover.simulation.mutant.MutantRunner.MutantResult;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.JvmCommandLine;

import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import static io.muster.node.text.PlainJson.JSON;

/** The option {@code --mutants}: inserts every defect, and prints a table of the invariants that found them. */
final class MutantReport
{
    static final int SEEDS_MAX = 200;

    private final Set<String> passedControls = ConcurrentHashMap.newKeySet();
    private final Path root;
    private final PrintStream out;

    MutantReport(final PrintStream out)
    {
        this.out = out;
        root = Path.of(System.getProperty("muster.root", ".")).toAbsolutePath();
        if (!Files.exists(root.resolve(Mutant.all().get(0).file())))
        {
            throw ErrorCode.SOURCES_DIFFER.exception(root + " does not have the sources of the project");
        }
    }

    /** @return 0 if every defect was found, else 1. */
    int run(final JsonFileOption json, final String prefix, final int threads)
    {
        final ExecutorService searches = Executors.newFixedThreadPool(threads);
        try
        {
            return print(json, Mutant.all().stream().filter((it) -> it.name().startsWith(prefix))
                .map((it) -> CompletableFuture.supplyAsync(() -> run(it, SEEDS_MAX), searches)).toList());
        }
        catch (final CompletionException ex)
        {
            throw ex.getCause() instanceof CodedException coded ? coded : ex;
        }
        finally
        {
            searches.shutdownNow();
        }
    }

    private int print(final JsonFileOption json, final List<CompletableFuture<MutantResult>> mutants)
    {
        final ArrayNode rows = JSON.createArrayNode();
        out.printf(Locale.ROOT, "%-66s %-26s %8s %6s %6s%n", "defect", "found by", "seconds", "seed", "steps");
        int found = 0;
        for (final CompletableFuture<MutantResult> search : mutants)
        {
            final MutantResult result = search.join();
            final Mutant mutant = result.mutant();
            found += result.isFound() ? 1 : 0;
            out.printf(Locale.ROOT, "%-66s %-26s %8.1f %6d %6d%n", mutant.name(),
                result.isFound() ? result.invariant() : "NOTHING", result.seconds(), result.seed(), result.steps());
            if (!result.isFound())
            {
                out.println("    " + result.sentence().strip());
            }
            rows.addObject().put("mutant", mutant.name()).put("file", mutant.file())
                .put("invariant", result.invariant()).put("sentence", result.sentence())
                .put("seconds", result.seconds()).put("seed", result.seed()).put("steps", result.steps());
        }
        out.printf(Locale.ROOT, "%nverdict: %s, %d of %d defects are found%n",
            found == mutants.size() ? "ok" : "not ok", found, mutants.size());
        final ObjectNode report = JSON.createObjectNode()
            .put("mutants", mutants.size()).put("found", found);
        report.set("results", rows);
        json.write(report.put("verdict", found == mutants.size() ? "ok" : "not ok"));
        return found == mutants.size() ? 0 : 1;
    }

    /**
     * Searches for a defect with the seeds from 1 up to a number.
     *
     * @throws CodedException SOURCES_DIFFER.
     */
    MutantResult run(final Mutant mutant, final int seeds)
    {
        // Most defects are found before the optimizing compiler would save time.
        final List<String> jvm = JvmCommandLine.java(JvmCommandLine.QUICK_START);
        try
        {
            return controlled(new MutantRunner(root, jvm, classPath())
                .run(mutant, List.of(MutantSearch.class.getName(), SimulationFocus.of(mutant).name(), "" + seeds)));
        }
        catch (final IllegalStateException ex)
        {
            throw ErrorCode.SOURCES_DIFFER.exception(ex.getMessage());
        }
    }

    /** Repeats the seed of a find in this process, which has no defect. A seed that fails here too finds nothing. */
    private MutantResult controlled(final MutantResult result)
    {
        final SimulationFocus focus = SimulationFocus.of(result.mutant());
        final String control = focus + " " + result.seed();
        if (!result.isFound() || passedControls.contains(control))
        {
            return result;
        }
        final SimulationFailure failure = MutantSearch.run(focus, result.seed());
        if (failure != null)
        {
            return new MutantResult(result.mutant(), null, "the seed fails without the defect: " + failure.command(),
                result.seed(), result.steps(), result.seconds());
        }
        passedControls.add(control);
        return result;
    }

    /** Returns the class path of this project, which a test runner may keep in a property of its own. */
    static String classPath()
    {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"));
    }
}
