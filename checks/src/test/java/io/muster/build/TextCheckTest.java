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

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/**
 * The checks of texts can fail: each finds the violation that is added for it, and nothing in a valid repository.
 */
class TextCheckTest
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
        assertEquals(List.of(), tidy());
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

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "master | package io.muster.master.engine; class A { long a = System . nanoTime(); }",
        "master | package io.muster.master.engine; class A { volatile int a; }",
        "node   | package io.muster.node; class A { void a() throws Exception { Thread.sleep(1); } }",
        "game   | package io.muster.game; class A { void a() { Files.writeString(file, text); } }",
        "game   | package io.muster.game; class A { void a() { mapper.writeValue(file.toFile(), tokens); } }",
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

    @ParameterizedTest
    @ValueSource(strings = { "Object a = new Random();", "long SEED = Long.getLong(\"seed\", System.nanoTime());" })
    void shouldAllowNewSeedsInLongTestsOnly(final String field)
    {
        planted.write("game/src/test/java/AIT.java", "class AIT { " + field + " }");
        assertEquals(List.of(), new BannedTexts(planted.tree()).violations());

        planted.write("game/src/test/java/ATest.java", "class ATest { " + field + " }");
        assertFound("instead: a fixed seed", new BannedTexts(planted.tree()).violations());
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

        assertFound(name, new PlainLanguage(planted.tree()).vagueNames());
    }

    @Test
    void shouldFindDocumentationThatIsMissingWrongOrUnlisted()
    {
        planted.java("game", "A", "package io.muster.game.rules;\nclass A {}\n");
        planted.java("client", "package-info", "/** Rules. */\npackage io.muster.client;\n");
        planted.write("node/README.md", "# node\n\n- **Receives** this.\n- and more\n");
        planted.write("docs/internals/decisions/0001-a.md", "[gone](../gone.md)");

        assertEquals(
            List.of(
                "game/src/main/java/io/muster/game/rules: no package-info.java that names the owner thread",
                "client/src/main/java/io/muster/client: no package-info.java that names the owner thread",
                "node/README.md has lines [Receives, and], not [Receives, Sends, Owns, Never, Start]",
                "docs/internals/decisions/0001-a.md: the link to ../gone.md has no target",
                "docs/internals/decisions/README.md does not list 0001-a.md"),
            pages());
    }

    @Test
    void shouldFindAMessageOrAnAlertThatNamesAMissingPage()
    {
        planted.write("docs/a.md", "# A\n\n## Kept\n");
        planted.java("game", "A", "package io.muster.game;\nclass A { String hint = \"see docs/gone.md\"; }\n");
        planted.write("node/alerts.yml", "runbook: docs/a.md#kept\nrunbook: docs/a.md#gone\n");

        assertEquals(List.of("game/src/main/java/io/muster/game/A.java: docs/gone.md does not exist",
            "node/alerts.yml: docs/a.md#gone does not exist"),
            new DocumentationPages(planted.tree()).brokenPaths().stream().sorted().toList());
    }

    @Test
    void shouldFindWhatIsNotInPlainLanguage()
    {
        planted.java("game", "A", "package io.muster.game;\n/** Whether it ends. */\nclass A { }\n");
        planted.java("game", "B",
            "package io.muster.game.b;\nclass B { class A {} }\n");
        planted.write("docs/a.md", "A page.\n\n" + "a ".repeat(61) + "\n\n```\n" + "b".repeat(200) + "\n```\n");

        final PlainLanguage language = new PlainLanguage(planted.tree());

        assertEquals(List.of("game/src/main/java/io/muster/game/A.java:2: a summary begins with a verb or a noun, not" +
            " with Whether"), language.questionsAsSummaries());
        assertEquals(List.of("docs/a.md:3: 122 columns, not 120"), language.longLinesOfProse());
        assertEquals(List.of("game/src/main/java/io/muster/game/b/B.java: A is a type of" +
            " game/src/main/java/io/muster/game/A.java too"), language.ambiguousTypeNames());
    }

    @Test
    void shouldFindALongTestThatNoGroupRuns()
    {
        final String tag = "@Tag(\"disks\")\n";
        planted.write("docs/internals/testing.md", "| `-Dlong=disks` | full disks |\n");
        planted.write("game/src/test/java/GoodIT.java", tag + "class GoodIT {}");
        planted.write("game/src/test/java/NoneIT.java", "class NoneIT {}");
        planted.write("game/src/test/java/TwoIT.java", tag + tag + "class TwoIT {}");
        planted.write("game/src/test/java/UnknownIT.java", tag.replace("disks", "discs") + "class UnknownIT {}");

        assertEquals(List.of("NoneIT", "TwoIT", "UnknownIT"), new LongTestGroups(planted.tree()).violations().stream()
            .map((violation) -> violation.replaceAll(".*/(\\w+)\\.java: .*", "$1")).toList());
    }

    private List<String> tidy()
    {
        final List<String> all = new ArrayList<>(new BannedTexts(planted.tree()).violations());
        all.addAll(new PlainLanguage(planted.tree()).vagueNames());
        all.addAll(pages());
        return all;
    }

    private List<String> pages()
    {
        final DocumentationPages pages = new DocumentationPages(planted.tree());
        final List<String> all = new ArrayList<>(pages.packagesWithoutOwner());
        all.addAll(pages.malformedReadmes());
        all.addAll(pages.brokenLinks());
        all.addAll(pages.unlistedDecisions());
        return all;
    }

    private static void assertFound(final String text, final Collection<String> violations)
    {
        assertTrue(violations.stream().anyMatch((found) -> found.contains(text)), () -> text + " in " + violations);
    }
}
