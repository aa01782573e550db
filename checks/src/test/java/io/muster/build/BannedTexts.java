package io.muster.build;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds banned texts in the source, and names alternatives.
 * <p>
 * {@code ArchitectureTest} also finds most texts that are banned in the engine, but only in code that is compiled and
 * called.
 */
final class BannedTexts
{
    private static final String ENGINE = "master/src/main/java/io/muster/master/engine/.*";
    private static final String MAIN = ".*/src/main/java/.*";
    /** The product, without the classes that write only temporary files or files of the build. */
    private static final String STORES = "(?!benchmarks|failover-tests)(?!.*/(DurableFiles|Preflight|ClassCache|" +
        "MasterMemory|JarVersion|ReplicaFiles|Checkpoints|JournalCopies|GzipCopies|VersionPages|BuildCache)\\.java)" +
        MAIN;
    private static final String TEST = ".*/src/test/java/.*";
    private static final String QUICK_TEST = TEST + "Test\\.java";
    private static final String ANY = ".*";

    private static final String LOCALE =
        "String.format(Locale.ROOT, ...) or similar: output is the same in every locale";

    /** Comments, text blocks, strings and characters, in which the texts of {@link #CODE} are allowed. */
    private static final Pattern NO_CODE = Pattern.compile(
        "//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:\\\\.|[^\"\\\\\n])*\"|'(?:\\\\.|[^'\\\\\n])+'", Pattern.DOTALL);

    private static final List<BannedText> CODE = List.of(
        ban(ENGINE, "System\\s*(\\.|::)\\s*(?!arraycopy)\\w+", "the log's timestamp, or a value carried in the log"),
        ban(ENGINE, "\\b(Instant|Clock|LocalDateTime|Date)\\b", "the log's timestamp, in milliseconds"),
        ban(ENGINE, "\\b(\\w*Random|UUID)\\b|Math\\s*(\\.|::)\\s*random", "a seed that is derived from the log"),
        ban(ENGINE, "\\b(Thread\\w*|Runnable|Executor\\w*|synchronized|volatile)\\b", "the one thread of the engine"),
        ban(ENGINE, "\\bjava\\.util\\.\\w*Hash(Map|Set)\\b", "an Agrona map to look up, slots to visit"),
        ban(ANY, "\\b(String\\s*\\.\\s*format|\\w++\\s*+\\.\\s*printf)\\(\\s*(?!Locale\\b)\\S", LOCALE)
            .with("format(", "printf("),
        ban(ANY, "\\.\\s*formatted\\(|\\.\\s*to(Upper|Lower)Case\\(\\s*\\)|\\bofPattern\\(\\s*\\)", LOCALE)
            .with("formatted(", "erCase(", "ofPattern("),
        ban(ANY, "::\\s*(to(Upper|Lower)Case|format|formatted|printf)\\b", LOCALE).with("erCase", "format", "printf"),
        // System.Logger prescribes the patterns of MessageFormat, and GameLogger passes Locale.ROOT.
        ban(".*(?<!/GameLogger.java)", "\\b(Decimal|Number|Message|SimpleDate)Format\\b|\\bFormatter\\b", LOCALE)
            .with("Format"),
        ban(MAIN, "\\bThread\\s*(\\.|::)\\s*sleep\\b", "the agent's idle strategy, or a deadline in its state")
            .with("sleep"),
        ban("(?!benchmarks).*/src/main/java/.*(?<!NodeProcess.java)",
            "\\.printStackTrace\\(\\)", "an ErrorHandler, as NodeProcess has one").with("printStackTrace"),
        ban("(codecs|master|session|game|client|bots)/src/main/java/.*(?<!Node.java)",
            "\\bSystem\\s*\\.\\s*(out|err|exit)\\b",
            "a counter, an ErrorHandler, or an exception that ends the process; a node's main passes the stream in")
            .with("System"),
        ban(STORES, "\\bFiles\\s*(\\.|::)\\s*(write|writeString|move|copy|newOutputStream|newBufferedWriter)\\b|" +
            "\\b(FileOutputStream|FileWriter|renameTo)\\b|\\bwriteValue\\([^;]*\\btoFile\\(",
            "DurableFiles, so that the file survives a power cut").with("File", "renameTo"),
        // JarIndex opens only the resources of a class loader. The library of AcmeTransport prescribes its client.
        // StandInServer is a program of its own, and has only the JDK.
        ban("(?!.*/(AcmeTransport|HttpCaller|JarIndex|StandInServer)\\.java)" + MAIN,
            "\\bopenConnection\\(|\\bjava\\.net\\.http\\b",
            "HttpCaller, the one HTTP client").with("openConnection", "java.net.http"),
        ban(TEST + "(?<!Smoke.java)", "\\bThread\\s*(\\.|::)\\s*sleep\\b", "an awaited condition with a deadline")
            .with("sleep"),
        ban(QUICK_TEST, "new (Splittable)?Random\\(\\s*(System\\b|\\))|\\bThreadLocalRandom\\b|Math\\.random\\b|" +
            "(?i:seed)\\s*=[^;]*\\b(nanoTime|currentTimeMillis)\\b", "a fixed seed, or a long test for new seeds")
            .with("andom", "nanoTime", "currentTimeMillis"),
        ban(TEST, "@Disabled\\b", "a test that passes, or no test").with("@Disabled"),
        ban(TEST, "\\bMockito\\b", "a real object, or a fake by hand").with("Mockito"));

    private static final List<BannedText> TEXT = List.of(
        ban(ANY, "\\b(TODO|FIXME|XXX)\\b", "an issue, or the work itself").with("TODO", "FIXME", "XXX"),
        ban(ANY, "(?m)//\\s*(return|import|throw|break|continue)\\b.*;\\s*$", "nothing: Git keeps old code")
            .with("//"),
        ban(ANY, "(?m)//\\s*[\\w.<>\\[\\], ]*\\w(\\([^)\n]*\\)|\\s[-+*/|&^]?=\\s.*);\\s*$",
            "nothing: Git keeps old code").with("//"),
        ban(ANY, "(?m)//\\s*[{}]\\s*$", "nothing: Git keeps old code").with("//"));

    private final SourceTree tree;

    BannedTexts(final SourceTree tree)
    {
        this.tree = tree;
    }

    List<String> violations()
    {
        return Stream.concat(tree.mainSources().stream(), tree.testSources().stream())
            .flatMap((file) -> violations(file).stream())
            .toList();
    }

    private List<String> violations(final Path file)
    {
        final String name = tree.name(file);
        final String text = SourceTree.text(file);
        final List<BannedText> bans = CODE.stream().filter((ban) -> ban.mayBeIn(name, text)).toList();
        final String code = bans.isEmpty() ? "" : NO_CODE.matcher(text).replaceAll((match) -> blanked(match.group()));

        final List<String> errors = new ArrayList<>();
        bans.forEach((ban) -> ban.find(name, code, errors));
        if (!name.endsWith("/BannedTexts.java")) // It contains them.
        {
            TEXT.stream().filter((ban) -> ban.mayBeIn(name, text)).forEach((ban) -> ban.find(name, text, errors));
        }
        return errors;
    }

    private static String blanked(final String text)
    {
        final char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++)
        {
            chars[i] = chars[i] == '\n' ? '\n' : ' ';
        }
        return new String(chars);
    }

    private static BannedText ban(final String where, final String text, final String instead)
    {
        return new BannedText(Pattern.compile(where), Pattern.compile(text), instead, List.of(""));
    }

    private record BannedText(Pattern where, Pattern text, String instead, List<String> literals)
    {
        /** Skips the files that have none of some texts, of which each match must contain at least one. */
        BannedText with(final String... texts)
        {
            return new BannedText(where, text, instead, List.of(texts));
        }

        boolean mayBeIn(final String name, final String content)
        {
            return literals.stream().anyMatch(content::contains) && where.matcher(name).matches();
        }

        void find(final String name, final String content, final List<String> errors)
        {
            for (final MatchResult match : text.matcher(content).results().toList())
            {
                errors.add(name + ':' + SourceTree.line(content, match) + ": '" + match.group().strip() +
                    "' is banned here; instead: " + instead);
            }
        }
    }
}
