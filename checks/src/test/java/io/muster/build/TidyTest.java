package io.muster.build;

import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Rules for the source that the compiler does not check. */
class TidyTest
{
    private final SourceTree tree = SourceTree.ofBuild();

    @Test
    void shouldContainNoBannedText()
    {
        expectNone(new BannedTexts(tree).violations());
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
        expectNone(new PlainLanguage(tree).vagueNames());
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
    void shouldHaveNoBrokenLinks()
    {
        expectNone(new DocumentationPages(tree).brokenLinks());
        expectNone(new DocumentationPages(tree).brokenPaths());
        expectNone(new DocumentationPages(tree).unlistedDecisions());
    }

    @Test
    void shouldUsePlainLanguage()
    {
        final PlainLanguage language = new PlainLanguage(tree);
        expectNone(language.questionsAsSummaries());
        expectNone(language.longLinesOfProse());
    }

    @Test
    void shouldGiveEachTypeOfAModuleItsOwnName()
    {
        expectNone(new PlainLanguage(tree).ambiguousTypeNames());
    }

    @Test
    void shouldPutEachLongTestIntoOneGroup()
    {
        expectNone(new LongTestGroups(tree).violations());
    }

    private static void expectNone(final List<String> violations)
    {
        assertEquals("", String.join("\n", violations));
    }
}
