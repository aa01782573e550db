package io.muster.build.docs;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import static io.muster.build.docs.PageSample.ROOT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Compiles the Java samples of the documentation against the classes of this build. A sample is a block marked as
 * {@code java} in a Markdown page, or a preformatted code block in a package-info. Each sample is a whole source file
 * with its imports, so that a reader can copy it. The samples may use each other.
 */
class JavaSamplesTest
{
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern IN_JAVADOC = Pattern.compile("(?ms)<pre>\\{@code\n(.*?)^ \\* }</pre>");

    @TempDir
    private Path folder;

    @Test
    void shouldCompileEverySample() throws IOException
    {
        final List<PageSample> samples = new ArrayList<>(PageSample.all("java"));
        for (final MatchResult module : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml"))).results().toList())
        {
            samples.addAll(samplesIn(ROOT.resolve(module.group(1)), 1));
            samples.addAll(samplesIn(ROOT.resolve(module.group(1)).resolve("src/main"), Integer.MAX_VALUE));
        }

        assertEquals("", String.join("\n", errorsOf(samples)),
            "a Java sample must be a whole source file that compiles, and its classes need names of their own");
        final List<String> pages = samples.stream().map((it) -> ROOT.relativize(it.page()).toString()).toList();
        assertTrue(pages.containsAll(List.of("docs/clients/java.md", "docs/games/bytes.md", "docs/games/typed-games.md",
            "client/src/main/java/io/muster/client/package-info.java")), "samples are only in " + pages);
    }

    @Test
    void shouldNameTheLineOfAnErrorInAPage() throws IOException
    {
        final Path page = Files.writeString(folder.resolve("guide.md"), """
            # Guide

            ```java
            class Sample
            {
                io.muster.client.Missing missing;
            }
            ```
            """);

        final List<String> errors = errorsOf(PageSample.of(page, "java"));

        assertEquals(1, errors.size());
        assertTrue(errors.get(0).startsWith(page + ":6: cannot find symbol"), errors.get(0));
    }

    /** Returns the samples of the pages and package-infos in a directory. */
    private static List<PageSample> samplesIn(final Path directory, final int depth) throws IOException
    {
        final List<PageSample> samples = new ArrayList<>();
        try (Stream<Path> files = Files.exists(directory) ? Files.walk(directory, depth) : Stream.empty())
        {
            for (final Path file : files.sorted().toList())
            {
                if (PageSample.isPage(file))
                {
                    samples.addAll(PageSample.of(file, "java"));
                }
                else if (file.endsWith("package-info.java"))
                {
                    PageSample.of(file, IN_JAVADOC).forEach((sample) ->
                        samples.add(new PageSample(file, sample.source().replaceAll("(?m)^ \\*", ""))));
                }
            }
        }
        return samples;
    }

    /** Compiles all samples in one run. A warning counts as an error, such as for the use of a deprecated bridge. */
    private List<String> errorsOf(final List<PageSample> samples)
    {
        final DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        final List<String> options = List.of("-processor", "io.muster.game.typed.processor.RulesCompiler",
            "-implicit:none", "-Xlint:deprecation,removal,unchecked",
            "-cp", System.getProperty("java.class.path"), "-d", folder.toString());
        ToolProvider.getSystemJavaCompiler()
            .getTask(null, null, diagnostics, options, null, samples.stream().map(Sample::new).toList()).call();
        return diagnostics.getDiagnostics().stream()
            .map((error) -> (error.getSource() == null ? "" : error.getSource().getName()) + ":" +
                error.getLineNumber() + ": " + error.getMessage(Locale.ROOT))
            .toList();
    }

    private static final class Sample extends SimpleJavaFileObject
    {
        private final String source;

        Sample(final PageSample sample)
        {
            super(sample.page().toUri(), Kind.SOURCE);
            source = sample.source();
        }

        @Override
        public CharSequence getCharContent(final boolean ignoreEncodingErrors)
        {
            return source;
        }

        /** A public class of a sample may have any name. */
        @Override
        public boolean isNameCompatible(final String simpleName, final Kind kind)
        {
            return !simpleName.endsWith("-info");
        }
    }
}
