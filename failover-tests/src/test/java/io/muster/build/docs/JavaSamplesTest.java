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

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * Compiles the Java samples of the documentation against the classes of this build. A sample is a block marked as
 * {@code java} in a Markdown page, or a preformatted code block in a package-info. Each sample is a whole source file
 * with its imports, so that a reader can copy it. The samples of one page may use each other.
 */
class JavaSamplesTest
{
    private static final Path ROOT = Path.of(System.getProperty("muster.root", "..")).toAbsolutePath().normalize();
    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    private static final Pattern IN_PAGE = Pattern.compile("(?ms)^ *```java\n(.*?)^ *```$");
    private static final Pattern IN_JAVADOC = Pattern.compile("(?ms)<pre>\\{@code\n(.*?)^ \\* }</pre>");

    @TempDir
    private Path folder;

    @Test
    void shouldCompileEverySample() throws IOException
    {
        final List<String> withSamples = new ArrayList<>();
        final List<String> errors = new ArrayList<>();
        for (final Path file : documents())
        {
            final List<Sample> samples = samplesOf(file);
            if (!samples.isEmpty())
            {
                withSamples.add(ROOT.relativize(file).toString());
                errors.addAll(errorsOf(samples));
            }
        }

        assertEquals("", String.join("\n", errors), "a Java sample must be a whole source file that compiles");
        assertTrue(withSamples.containsAll(List.of("docs/clients/java.md", "docs/games/bytes.md",
            "docs/games/matchmaking.md", "client/src/main/java/io/muster/client/package-info.java")),
            "samples are only in " + withSamples);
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

        final List<String> errors = errorsOf(samplesOf(page));

        assertEquals(1, errors.size());
        assertTrue(errors.get(0).startsWith(page + ":6: cannot find symbol"), errors.get(0));
    }

    /** Returns the pages of the root, of docs and of the modules, and the package-infos of the main sources. */
    private static List<Path> documents() throws IOException
    {
        final List<Path> documents = new ArrayList<>(documentsIn(ROOT, 1));
        documents.addAll(documentsIn(ROOT.resolve("docs"), Integer.MAX_VALUE));
        for (final MatchResult module : MODULE.matcher(Files.readString(ROOT.resolve("pom.xml"))).results().toList())
        {
            documents.addAll(documentsIn(ROOT.resolve(module.group(1)), 1));
            documents.addAll(documentsIn(ROOT.resolve(module.group(1)).resolve("src/main"), Integer.MAX_VALUE));
        }
        return documents;
    }

    private static List<Path> documentsIn(final Path directory, final int depth) throws IOException
    {
        try (Stream<Path> files = Files.exists(directory) ? Files.walk(directory, depth) : Stream.empty())
        {
            return files.filter((file) -> isPage(file) || file.endsWith("package-info.java")).sorted().toList();
        }
    }

    private static boolean isPage(final Path file)
    {
        return file.toString().endsWith(".md");
    }

    /** Empty lines replace the text before a sample, so that the compiler reports the lines of the document. */
    private static List<Sample> samplesOf(final Path file) throws IOException
    {
        final String text = Files.readString(file);
        return (isPage(file) ? IN_PAGE : IN_JAVADOC).matcher(text).results()
            .map((block) -> new Sample(file, text.substring(0, block.start(1)).replaceAll("[^\n]", "") +
                (isPage(file) ? block.group(1) : block.group(1).replaceAll("(?m)^ \\*", ""))))
            .toList();
    }

    /** A use of a deprecated bridge counts as an error. */
    private List<String> errorsOf(final List<Sample> samples)
    {
        final DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
        final List<String> options = List.of("-proc:none", "-Xlint:deprecation,removal,unchecked",
            "-cp", System.getProperty("java.class.path"), "-d", folder.toString());
        ToolProvider.getSystemJavaCompiler().getTask(null, null, diagnostics, options, null, samples).call();
        return diagnostics.getDiagnostics().stream()
            .map((error) -> samples.get(0).file + ":" + error.getLineNumber() + ": " + error.getMessage(Locale.ROOT))
            .toList();
    }

    private static final class Sample extends SimpleJavaFileObject
    {
        private final Path file;
        private final String source;

        Sample(final Path file, final String source)
        {
            super(file.toUri(), Kind.SOURCE);
            this.file = file;
            this.source = source;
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
