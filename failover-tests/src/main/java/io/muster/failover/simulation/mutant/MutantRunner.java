package io.muster.failover.simulation.mutant;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** Inserts defects into copies of sources, and runs a main class with each of them. */
public final class MutantRunner
{
    /** Ends a defect that makes the search hang. */
    private static final long HANG_MINUTES = 60;

    private final Path root;
    private final List<String> jvm;
    private final String classPath;

    /**
     * The result of a run.
     *
     * @param invariant that found the defect, or null.
     * @param sentence  describes the violation, or why there was none.
     */
    public record MutantResult(Mutant mutant, String invariant, String sentence, long seed, int steps, double seconds)
    {
        public boolean isFound()
        {
            return invariant != null;
        }
    }

    /**
     * @param root      of the project.
     * @param jvm       command line of the JVM, without a class path.
     * @param classPath of this project.
     */
    public MutantRunner(final Path root, final List<String> jvm, final String classPath)
    {
        this.root = root;
        this.jvm = List.copyOf(jvm);
        this.classPath = classPath;
    }

    /**
     * Runs a main class with a defect. It must print {@code found INVARIANT SEED STEPS SENTENCE} if it finds it.
     *
     * @param main the name of the class, and its arguments.
     * @throws IllegalStateException if the defect cannot be inserted.
     */
    public MutantResult run(final Mutant mutant, final List<String> main)
    {
        try
        {
            final Path folder = Files.createTempDirectory("muster-mutant");
            try
            {
                compile(mutant, folder);
                return run(mutant, main, folder);
            }
            finally
            {
                delete(folder);
            }
        }
        catch (final IOException ex)
        {
            throw new UncheckedIOException(ex);
        }
        catch (final InterruptedException ex)
        {
            Thread.currentThread().interrupt();
            return new MutantResult(mutant, null, "interrupted", 0, 0, 0);
        }
    }

    /**
     * Compiles a source with a defect.
     *
     * @param folder for the classes.
     * @throws IllegalStateException if the defect cannot be inserted.
     */
    public void compile(final Mutant mutant, final Path folder) throws IOException
    {
        final Path file = root.resolve(mutant.file());
        final String source = Files.readString(file);
        if (mutant.countIn(source) != 1)
        {
            throw new IllegalStateException("'" + mutant.name() + "' cannot be inserted: its text occurs " +
                mutant.countIn(source) + " times in " + mutant.file());
        }
        final Path copy = folder.resolve(file.getFileName());
        Files.writeString(copy, mutant.applyTo(source));
        final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        final ByteArrayOutputStream errors = new ByteArrayOutputStream();
        if (compiler == null || compiler.run(null, errors, errors, "-proc:none", "-implicit:none", "-nowarn",
            "-cp", classPath, "-d", folder.toString(), copy.toString()) != 0)
        {
            throw new IllegalStateException("'" + mutant.name() + "' does not compile: " + errors);
        }
    }

    private MutantResult run(final Mutant mutant, final List<String> main, final Path folder)
        throws IOException, InterruptedException
    {
        final List<String> command = new ArrayList<>(jvm);
        command.addAll(List.of("-cp", folder + java.io.File.pathSeparator + classPath));
        command.addAll(main);
        final Path output = folder.resolve("output");
        final long startNs = System.nanoTime();
        final Process process = new ProcessBuilder(command)
            .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        final boolean hasEnded;
        try
        {
            hasEnded = process.waitFor(HANG_MINUTES, TimeUnit.MINUTES);
        }
        finally
        {
            process.destroyForcibly().waitFor();
        }
        final double tookSeconds = (System.nanoTime() - startNs) / 1e9;
        final String text = Files.readString(output, StandardCharsets.UTF_8);
        final String[] words = text.lines().filter((line) -> line.startsWith("found ")).findFirst().orElse("")
            .split(" ", 5);
        return words.length < 5 ?
            new MutantResult(mutant, null, hasEnded ? text : "timeout", 0, 0, tookSeconds) :
            new MutantResult(mutant, words[1], words[4], Long.parseLong(words[2]), Integer.parseInt(words[3]),
                tookSeconds);
    }

    private static void delete(final Path folder) throws IOException
    {
        try (Stream<Path> files = Files.walk(folder))
        {
            for (final Path file : files.sorted(Comparator.reverseOrder()).toList())
            {
                Files.delete(file);
            }
        }
    }
}
