package io.muster.build;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Rules for the source that the compiler does not check. */
class TidyTest
{
    static final Path RATCHET = Path.of("src/test/resources/tidy-ratchet.txt");

    private final SourceTree tree = SourceTree.ofBuild();

    @Test
    void shouldContainNoBannedText()
    {
        expectNone(new BannedTexts(tree).violations());
    }

    @Test
    void shouldKeepFilesMethodsAndPackagesSmall()
    {
        final SourceSizes sizes = new SourceSizes(tree);
        expectNone(new Ratchet(RATCHET).violations(
            Stream.of(sizes.ofFiles(), sizes.ofPackages(), sizes.ofMethods()).flatMap(List::stream).toList()));
    }

    /** An operator who looks up a code must find one meaning. */
    @Test
    void shouldGiveEachErrorCodeOneMeaning()
    {
        expectNone(new ErrorCodes(tree).violations());
    }

    @Test
    void shouldGiveTypesSpecificNames()
    {
        expectNone(new SourceSizes(tree).vagueNames());
    }

    @Test
    void shouldDocumentTheOwnerThreadOfEachPackage()
    {
        expectNone(new DocumentationPages(tree).packagesWithoutOwner());
    }

    @Test
    void shouldDescribeEachModuleInFivePoints()
    {
        expectNone(new DocumentationPages(tree).malformedReadmes());
    }

    @Test
    void shouldHaveAShortGlossary()
    {
        expectNone(new DocumentationPages(tree).oversizedGlossary());
    }

    @Test
    void shouldHaveShortPages()
    {
        expectNone(new DocumentationPages(tree).oversizedPages());
    }

    @Test
    void shouldHaveNoBrokenLinks()
    {
        expectNone(new DocumentationPages(tree).brokenLinks());
        expectNone(new DocumentationPages(tree).unlistedDecisions());
    }

    @Test
    void shouldUsePlainLanguage()
    {
        final PlainLanguage language = new PlainLanguage(tree);
        expectNone(language.questionsAsSummaries());
        expectNone(language.retiredWords());
        expectNone(language.longLinesOfProse());
    }

    @Test
    void shouldGiveEachTypeOfAModuleItsOwnName()
    {
        expectNone(new PlainLanguage(tree).ambiguousTypeNames());
    }

    private static void expectNone(final List<String> violations)
    {
        assertEquals("", String.join("\n", violations));
    }
}
