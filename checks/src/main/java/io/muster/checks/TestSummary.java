package io.muster.checks;

import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The summary of the reports of Surefire or Failsafe in all modules, which {@code .ci/run} prints. */
public final class TestSummary
{
    /** The type of the only failure after which a second run counts. */
    static final String LATE_START = "io.muster.build.FirstStart$LateException";

    private static final int SLOWEST_MAX = 20;
    private static final int CAUSE_LINES_MAX = 6;

    private final Map<String, Double> secondsByClass = new TreeMap<>();
    private final List<String> passed = new ArrayList<>();
    private final List<String> repeated = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    /** The report of a class is written after those of its nested classes. */
    private final Set<String> endedClasses = new TreeSet<>();
    private final Set<String> unprovenClasses = new TreeSet<>();

    /**
     * Prints the summary of the repository in the working directory. Ends with status 1 if the tests did not pass.
     *
     * @param arguments the name of the report folders; and, to refuse other skips, a file of tests that may be skipped.
     *                  With {@code --passed} before that name, it prints only the classes that need no other run.
     */
    public static void main(final String[] arguments) throws IOException
    {
        if (arguments[0].equals("--passed"))
        {
            new TestSummary(Path.of("."), arguments[1]).passedClasses().forEach(System.out::println);
            return;
        }
        final TestSummary summary = new TestSummary(Path.of("."), arguments[0]);
        final Predicate<String> maySkip = arguments.length > 1 ? listedIn(Path.of(arguments[1])) : (test) -> true;
        System.exit(summary.print(System.out, maySkip) ? 0 : 1);
    }

    /** Each line of the file is a comment, or {@code Class.method}. */
    static Predicate<String> listedIn(final Path file) throws IOException
    {
        final List<String> lines = Files.readAllLines(file);
        return (test) -> lines.contains(test.replaceFirst("(?s)[(\\[:].*", ""));
    }

    TestSummary(final Path root, final String reportFolder) throws IOException
    {
        try (Stream<Path> files = Files.find(root, 4, (file, attributes) ->
            file.getFileName().toString().matches("TEST-.*\\.xml") && file.getParent().endsWith(reportFolder)))
        {
            for (final Path file : files.sorted().toList())
            {
                add(parse(file));
            }
        }
    }

    private static Element parse(final Path report) throws IOException
    {
        try
        {
            return DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(report.toFile())
                .getDocumentElement();
        }
        catch (final ParserConfigurationException | SAXException ex)
        {
            throw new IOException(report + " is not a test report", ex);
        }
    }

    private void add(final Element suite)
    {
        final String className = suite.getAttribute("name").replaceFirst("\\$.*", "");
        secondsByClass.merge(className, Double.valueOf(suite.getAttribute("time")), Math::max);
        endedClasses.add(suite.getAttribute("name"));
        final int problems = failed.size() + skipped.size();
        for (final Element test : children(suite, "testcase"))
        {
            final String name = test.getAttribute("classname").replaceFirst(".*\\.", "") + '.' +
                test.getAttribute("name");
            if (has(test, "failure") || has(test, "error"))
            {
                failed.add(name + causeOf(children(test, has(test, "failure") ? "failure" : "error").get(0)));
            }
            else if (has(test, "flakyFailure") || has(test, "flakyError"))
            {
                Stream.of("flakyError", "flakyFailure").flatMap((tag) -> children(test, tag).stream())
                    .filter((run) -> !run.getAttribute("type").equals(LATE_START)).findFirst().ifPresentOrElse(
                        (run) -> failed.add(name + causeOf(run)),
                        () -> repeated.add(name + causeOf(children(test, "flakyError").get(0))));
            }
            else if (has(test, "skipped"))
            {
                final Element skip = children(test, "skipped").get(0);
                skipped.add(name + ": " + (skip.getAttribute("message") + skip.getTextContent()).strip().lines()
                    .findFirst().orElse("no reason"));
            }
            else
            {
                passed.add(name);
            }
        }
        if (failed.size() + skipped.size() > problems)
        {
            unprovenClasses.add(className);
        }
    }

    /**
     * Returns the classes that have ended without a failure or a skip, as patterns for Failsafe. A suite is never among
     * them: each lane writes a report for it, and the results of its tests are in other reports.
     */
    List<String> passedClasses()
    {
        return endedClasses.stream().filter((name) -> !name.contains("$") && !unprovenClasses.contains(name))
            .filter((name) -> !name.contains(".suite.")).map((name) -> name.replace('.', '/') + ".java").toList();
    }

    /** A log of CI may keep only its end, so the summary has the start of the message and the project's frames. */
    private static String causeOf(final Element failure)
    {
        final List<String> lines = failure.getTextContent().strip().lines().toList();

        return Stream.concat(lines.stream().takeWhile((line) -> !line.startsWith("\tat ")).limit(CAUSE_LINES_MAX),
            lines.stream().filter((line) -> line.startsWith("\tat io.muster.")).limit(CAUSE_LINES_MAX))
            .map((line) -> System.lineSeparator() + "    " + line.strip()).collect(Collectors.joining());
    }

    private static boolean has(final Element test, final String tag)
    {
        return !children(test, tag).isEmpty();
    }

    private static List<Element> children(final Element parent, final String tag)
    {
        final NodeList nodes = parent.getElementsByTagName(tag);
        return IntStream.range(0, nodes.getLength()).mapToObj((i) -> (Element)nodes.item(i)).toList();
    }

    /** Prints the slowest classes and every test that did not pass at once. Returns true if the run is good. */
    boolean print(final PrintStream out, final Predicate<String> maySkip)
    {
        print(out, "The slowest classes", secondsByClass.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder())).limit(SLOWEST_MAX)
            .map((entry) -> String.format(Locale.ROOT, "%6.1f s  %s", entry.getValue(), entry.getKey())).toList());
        final Map<Boolean, List<String>> skips = skipped.stream().collect(Collectors.partitioningBy(maySkip));
        print(out, "Passed after a repeated set-up", repeated);
        print(out, "Skipped", skips.get(true));
        print(out, "Skipped, and not on the list of allowed skips", skips.get(false));
        print(out, "Failed", failed);
        final int passes = passed.size() + repeated.size();
        out.println(passes + " passed, " + failed.size() + " failed, " + skipped.size() + " skipped");
        return passes > 0 && failed.isEmpty() && skips.get(false).isEmpty();
    }

    private static void print(final PrintStream out, final String heading, final List<String> lines)
    {
        if (!lines.isEmpty())
        {
            out.println(heading + ':');
            lines.forEach((line) -> out.println("  " + line));
        }
    }
}
