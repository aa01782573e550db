package io.muster.build;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The checks of the source can fail: each finds the violation that is added for it, and nothing in a valid repository.
 */
class SourceCheckTest
{
    @TempDir
    private Path root;
    private SampleRepository planted;

    @BeforeEach
    void makeRepository()
    {
        planted = new SampleRepository(root);
    }

    @Test
    void shouldFindNothingInAValidRepository()
    {
        planted.compile();

        assertEquals(List.of(), architecture());
        assertEquals(Set.of(), new MessageFlow(planted.tree()).violations());
        assertEquals(Set.of(), new MessageFlow(planted.tree()).unusedCodecs());
        assertEquals(List.of(), tidy());
        assertEquals(List.of(), new Ratchet(ratchet("")).violations(sizes()));
    }

    @Test
    void shouldFindErrorCodesThatAreDuplicatedOrUndefined()
    {
        planted.java("node", "ErrorCode", "package io.muster.node.error;\nenum ErrorCode {\n" +
            "    LOST(131, ErrorCode.WORLD, \"\"),\n    FULL(131, ErrorCode.WORLD, \"\");\n}\n");
        planted.write("muster", "fail \"M0131 it is lost\"; fail \"M0777 it is luck\"\n");

        assertEquals(List.of("131 is LOST and FULL", "muster:1: no error has the code M0777"),
            new ErrorCodes(planted.tree()).violations());
    }

    @Test
    void shouldFindNondeterminismInTheEngine()
    {
        final List<String> members = List.of(
            "long now() { return System.nanoTime(); }",
            "java.util.function.LongSupplier clock = System::currentTimeMillis;",
            "java.time.Instant now;",
            "double chance() { return Math.random(); }",
            "int hash() { return new Object().hashCode(); }",
            "int hash() { return System.identityHashCode(this); }",
            "java.util.Random random;",
            "java.util.Map<String, String> map = new java.util.HashMap<>();",
            "java.util.UUID id;",
            "Thread thread;",
            "java.util.concurrent.atomic.AtomicLong counter;",
            "java.io.File file;",
            "io.aeron.Publication publication;",
            "void visit(org.agrona.collections.Long2ObjectHashMap<String> map) { map.values(); }",
            "void visit(org.agrona.collections.Long2LongHashMap map) { map.forEachLong((k, v) -> {}); }",
            "java.util.function.Function<org.agrona.collections.Int2ObjectHashMap<String>, ?> f = m -> m.keySet();",
            "void visit(org.agrona.collections.LongHashSet set) { for (Long l : set) {} }");
        for (int i = 0; i < members.size(); i++)
        {
            planted.java("master", "E" + i,
                "package io.muster.master.engine;\nclass E" + i + " { " + members.get(i) + " }\n");
        }
        planted.compile();
        final List<String> found = new Architecture(planted.tree()).nondeterminism();

        for (int i = 0; i < members.size(); i++)
        {
            assertFound("<io.muster.master.engine.E" + i + ".", found);
        }
    }

    @Test
    void shouldFindADependencyThatTheArchitectureForbids()
    {
        planted.java("master", "Open", "package io.muster.master;\npublic final class Open {}\n");
        planted.java("session", "Short", "package io.muster.session;\nclass Short { io.muster.master.Open open; }\n");
        planted.compile();

        assertFound("io.muster.session.Short", new Architecture(planted.tree()).forbiddenModuleDependencies());
    }

    @Test
    void shouldFindAGameApiThatDependsOnTheServer()
    {
        planted.java("game", "Game", "package io.muster.game;\npublic interface Game { void tick(Seats seats); }\n");
        planted.java("game", "Seats", "package io.muster.game;\npublic interface Seats { io.aeron.Aeron aeron(); }\n");
        planted.compile();

        assertFound("io.muster.game.Seats", new Architecture(planted.tree()).gameServerDependencies());
    }

    @Test
    void shouldFindALibraryInTheWrongModule()
    {
        planted.java("client", "Wire", "package io.muster.client;\nclass Wire { io.aeron.Publication publication; }\n");
        planted.compile();

        assertFound("io.muster.client.Wire", new Architecture(planted.tree()).misplacedLibraries());
    }

    @Test
    void shouldFindACycleOfPackages()
    {
        planted.java("node", "A", "package io.muster.node.a;\npublic class A { io.muster.node.b.B b; }\n");
        planted.java("node", "B", "package io.muster.node.b;\npublic class B { io.muster.node.a.A a; }\n");
        planted.compile();

        assertFound("Cycle detected", new Architecture(planted.tree()).packageCycles());
    }

    @Test
    void shouldFindAMessageEncodedByTheWrongModule()
    {
        planted.java("game", "Liar", "package io.muster.game;\nclass Liar { io.muster.codecs.LoginEncoder login; }\n");
        planted.compile();

        assertFound("game.Liar uses LoginEncoder, which is for player", new MessageFlow(planted.tree()).violations());
    }

    @Test
    void shouldFindAMessageWithoutAReceiver()
    {
        planted.java("session", "Gate", "package io.muster.session;\nfinal class Gate {}\n");
        planted.compile();

        assertEquals(Set.of("io.muster.codecs.LoginDecoder"), new MessageFlow(planted.tree()).unusedCodecs());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "master | package io.muster.master.engine; class A { long a = System . nanoTime(); }",
        "master | package io.muster.master.engine; class A { volatile int a; }",
        "node   | package io.muster.node; class A { void a() throws Exception { Thread.sleep(1); } }",
        "game   | package io.muster.game; class A { void a() { System.out.println(); } }",
        "client | package io.muster.client; class A { String a = String.format( \"%d\", 1); }",
        "client | package io.muster.client; class A { String a = \"%d\".formatted(1); }",
        "client | package io.muster.client; class A { String a = \"I\".toLowerCase(); }",
        "node   | package io.muster.node; class A { void a(java.io.PrintStream out) { out.printf(\"%d\", 1); } }",
        "client | package io.muster.client; class A { Object a = new java.text.DecimalFormat(\"0\"); }",
        "client | package io.muster.client; class A { } // T" + "ODO later",
        "client | package io.muster.client; class A { int b; // int a = 1;",
        "client | package io.muster.client; class A { int b; // go(1, 2);",
        "client | package io.muster.client; class A { int b; // return 1;" })
    void shouldFindABannedText(final String module, final String source)
    {
        planted.java(module, "A", source + "\n");

        assertFound("is banned here; instead: ", new BannedTexts(planted.tree()).violations());
    }

    @Test
    void shouldIgnoreCommentsAndStrings()
    {
        planted.java("master", "A", "package io.muster.master.engine;\n" +
            "/* Not System.nanoTime() */ class A { String a = \"volatile\"; } // It rests; it is no Thread.\n");

        assertEquals(List.of(), new BannedTexts(planted.tree()).violations());
    }

    @ParameterizedTest
    @ValueSource(strings = { "UserManager", "StringUtil", "GameImpl", "IGame", "NodeInfo" })
    void shouldFindAVagueTypeName(final String name)
    {
        planted.java("game", name, "package io.muster.game;\nclass " + name + " {}\n");

        assertFound(name, new SourceSizes(planted.tree()).vagueNames());
    }

    @Test
    void shouldFindFilesMethodsAndPackagesThatAreTooLarge()
    {
        planted.java("game", "A", "package io.muster.game;\nclass A { void a()\n{\n" + "\n".repeat(39) + "} }\n");
        planted.java("game", "B", "package io.muster.game;\nclass B { B(int a, int b, int c, int d, int e, int f) {} " +
            "void b(int a, int b, int c, int d, int e, int f) {} }\n" + "\n".repeat(400));
        for (int i = 0; i < 16; i++)
        {
            planted.java("node", "N" + i, "package io.muster.node;\nclass N" + i + " {}\n");
        }
        final String game = "game/src/main/java/io/muster/game/";

        assertEquals(
            List.of(
                "file-lines " + game + "B.java is 402, above the limit of 400; split it",
                "method-lines " + game + "A.java#a is 42, above the limit of 40; split it",
                "package-files node/src/main/java/io/muster/node is 16, above the limit of 15; split it",
                "parameters " + game + "B.java#b is 6, above the limit of 5; split it"),
            new Ratchet(ratchet("")).violations(sizes()));
    }

    @ParameterizedTest
    @CsvSource({ "41, is now 40", "40, ''", "39, above the limit of 39", })
    void shouldAllowSmallerExceptionsOnly(final int max, final String found)
    {
        final Ratchet ratchet = new Ratchet(ratchet("file-lines a/A.java " + max + "\n"));

        final List<String> violations = ratchet.violations(List.of(new SourceSize("file-lines", "a/A.java", 40, 30)));

        assertEquals(found.isEmpty() ? 0 : 1, violations.size());
        assertTrue(String.join("", violations).contains(found));
    }

    @Test
    void shouldFindDocumentationThatIsMissingWrongOrUnlisted()
    {
        planted.java("game", "A", "package io.muster.game.rules;\nclass A {}\n");
        planted.java("client", "package-info", "/** Rules. */\npackage io.muster.client;\n");
        planted.write("node/README.md", "# node\n\n- **Receives** this.\n- and more\n");
        planted.write("ARCHITECTURE.md",
            "\n## Terms\n\n| a | b |\n|---|---|\n" + "| w | m |\n".repeat(26) + "\n## Modules\n");
        planted.write("docs/decisions/0001-a.md", "[gone](../gone.md)");

        assertEquals(
            List.of(
                "game/src/main/java/io/muster/game/rules: no package-info.java that names the owner thread",
                "client/src/main/java/io/muster/client: no package-info.java that names the owner thread",
                "node/README.md has lines [Receives, and], not [Receives, Sends, Owns, Never, Start]",
                "ARCHITECTURE.md: the glossary has 26 terms, not 1 to 25",
                "docs/decisions/0001-a.md: the link to ../gone.md has no target",
                "docs/decisions/README.md does not list 0001-a.md"),
            pages());
    }

    @Test
    void shouldFindWhatIsNotInPlainLanguage()
    {
        planted.java("game", "A", "package io.muster.game;\n/** Whether it ends. */\nclass A { }\n");
        planted.java("game", "B",
            "package io.muster.game.b;\nclass B { String a = \"is told\"; int told; class A {} }\n");
        planted.write("docs/a.md", "Begins anew.\n\n" + "a ".repeat(61) + "\n\n```\n" + "b".repeat(200) + "\n```\n");

        final PlainLanguage language = new PlainLanguage(planted.tree());

        assertEquals(List.of("game/src/main/java/io/muster/game/A.java:2: a summary begins with a verb or a noun, not" +
            " with Whether"), language.questionsAsSummaries());
        assertEquals(List.of(
            "game/src/main/java/io/muster/game/b/B.java:2: 'told' is retired; instead: sends, reports, notifies",
            "docs/a.md:1: 'anew' is retired; instead: again, or: restarts"), language.retiredWords());
        assertEquals(List.of("docs/a.md:3: 122 columns, not 120"), language.longLinesOfProse());
        assertEquals(List.of("game/src/main/java/io/muster/game/b/B.java: A is a type of" +
            " game/src/main/java/io/muster/game/A.java too"), language.ambiguousTypeNames());
    }

    private List<String> architecture()
    {
        final Architecture architecture = new Architecture(planted.tree());
        final List<String> all = new ArrayList<>(architecture.forbiddenModuleDependencies());
        all.addAll(architecture.misplacedLibraries());
        all.addAll(architecture.nondeterminism());
        all.addAll(architecture.gameServerDependencies());
        all.addAll(architecture.packageCycles());
        return all;
    }

    private List<String> tidy()
    {
        final List<String> all = new ArrayList<>(new BannedTexts(planted.tree()).violations());
        all.addAll(new SourceSizes(planted.tree()).vagueNames());
        all.addAll(pages());
        return all;
    }

    private List<String> pages()
    {
        final DocumentationPages pages = new DocumentationPages(planted.tree());
        final List<String> all = new ArrayList<>(pages.packagesWithoutOwner());
        all.addAll(pages.malformedReadmes());
        all.addAll(pages.oversizedGlossary());
        all.addAll(pages.brokenLinks());
        all.addAll(pages.unlistedDecisions());
        return all;
    }

    private List<SourceSize> sizes()
    {
        final SourceSizes sizes = new SourceSizes(planted.tree());
        final List<SourceSize> all = new ArrayList<>(sizes.ofFiles());
        all.addAll(sizes.ofPackages());
        all.addAll(sizes.ofMethods());
        return all;
    }

    private Path ratchet(final String content)
    {
        planted.write("ratchet.txt", content);
        return root.resolve("ratchet.txt");
    }

    private static void assertFound(final String text, final Collection<String> violations)
    {
        assertTrue(violations.stream().anyMatch((found) -> found.contains(text)), () -> text + " in " + violations);
    }
}
