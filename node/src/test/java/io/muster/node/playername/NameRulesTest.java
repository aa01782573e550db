package io.muster.node.playername;

import io.muster.codecs.RefusalCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

/** Code points in hexadecimal stand in braces. */
class NameRulesTest
{
    private static final Pattern CODE_POINT = Pattern.compile("\\{([0-9A-F]+)}");

    private final NameRules rules = new NameRules(List.of("admin", "Muster"));

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {
        "Ada, Ada, ada",
        "\"  Ada   Lovelace \", Ada Lovelace, ada lovelace",
        "Ada{A0}Lovelace, Ada Lovelace, ada lovelace",
        "Rene{301}, Ren{E9}, ren{E9}",
        "{FF21}{FF44}{FF41}, Ada, ada",
        "O{2019}Neil, O'Neil, o'neil",
        "Mrs. O-Neil_2, Mrs. O-Neil_2, mrs. o-neil_2",
        "{3A3}{3AF}{3C3}{3C5}{3C6}{3BF}{3C2}, {3A3}{3AF}{3C3}{3C5}{3C6}{3BF}{3C2}, " +
            "{3C3}{3AF}{3C3}{3C5}{3C6}{3BF}{3C3}",
        "{E19}{E49}{E33}, {E19}{E49}{E4D}{E32}, {E19}{E49}{E4D}{E32}" })
    void shouldCleanAndFoldNames(final String given, final String text, final String folded)
    {
        final CheckedName name = check(given);

        assertEquals(RefusalCode.NONE, name.refusal());
        assertEquals(textOf(text), name.text());
        assertEquals(textOf(folded), name.folded());
    }

    @ParameterizedTest
    @CsvSource({
        "{D55C}{AE00}{C774}{B984}, 4",
        "{738B}{5C0F}{660E}, 3",
        "{30BF}{30ED}{30FB}{30B9}{30DF}{30B9}, 6",
        "{410}{43D}{43D}{430} 77, 7",
        "{5D3}{5D5}{5D3}, 3",
        "{645}{62D}{645}{62F} {663}, 6",
        "{645}{6CC}{200C}{62E}{648}{627}{647}{645}, 7",
        "{915}{94D}{937}{93F}{924}{93F}{91C}, 3",
        "{E19}{E49}{E33}, 2",
        "Nguy{1EC5}n, 6",
        "{65E5}{672C}Taro, 6",
        "Pel{B7}l{ED}cula, 10",
        "{5E9}{5C1}{5B8}{5DC}{5D5}{5B9}{5DD}, 4",
        "{639}{64E}{644}{650}{64A}{651}, 3" })
    void shouldAcceptNamesInAnyLanguageAndCountTheirCharacters(final String given, final int characters)
    {
        final CheckedName name = check(given);

        assertEquals(RefusalCode.NONE, name.refusal());
        assertEquals(characters, rules.count(name.text()));
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '"', value = {
        "\"\", NAME_EMPTY", "\"   \", NAME_EMPTY", "..., NAME_EMPTY",
        "A, NAME_TOO_SHORT", "Abcdefghijklmnopq, NAME_TOO_LONG",
        "{915}{93F}{915}{93F}{915}{93F}{915}{93F}{915}{93F}{915}{93F}{915}{93F}{915}{93F}{915}{93F}, NAME_TOO_LONG",
        "Ad{0}a, NAME_MALFORMED", "Ad{2028}a, NAME_MALFORMED", "Ad{200B}a, NAME_MALFORMED", "Ad{AD}a, NAME_MALFORMED",
        "Ad{202E}a, NAME_MALFORMED", "Ad{2066}a{2069}, NAME_MALFORMED", "Ad{200D}a, NAME_MALFORMED",
        "Ad{FE0F}a, NAME_MALFORMED", "{3164}{3164}, NAME_MALFORMED", "{115F}{1160}Ada, NAME_MALFORMED",
        "Ad{E000}a, NAME_MALFORMED", "Ad{378}a, NAME_MALFORMED",
        "{301}Ada, NAME_MARKS", "A{301}{301}da, NAME_MARKS", "H{315}{300}{316}{301}{317}i, NAME_MARKS",
        "Ad{430}m, NAME_SCRIPTS", "p{430}ypal, NAME_SCRIPTS", "A1{661}, NAME_SCRIPTS", "Ad{FDFA}, NAME_SCRIPTS",
        "{2605}Ada, NAME_SYMBOL", "Ada{1F600}, NAME_SYMBOL", "Ada{20DD}, NAME_SYMBOL", "Ada<b>, NAME_SYMBOL",
        "Pel{B7}icula, NAME_SYMBOL", "{2800}{2800}, NAME_SYMBOL" })
    void shouldRefuseInvalidNames(final String given, final RefusalCode expected)
    {
        assertEquals(expected, check(given).refusal());
    }

    /** Overlong forms, surrogates, truncated sequences, and bytes that are never valid. */
    @ParameterizedTest
    @ValueSource(strings = { "C080", "EDA080", "C3", "61C3", "E282", "C1BF", "E08080", "F4908080", "FF", "80" })
    void shouldRefuseMalformedUtf8(final String hex)
    {
        final byte[] bytes = HexFormat.of().parseHex(hex);
        assertEquals(RefusalCode.NAME_MALFORMED, rules.check(bytes, bytes.length).refusal());
    }

    /** Unicode 13 does not have these, but later JDKs do: session nodes on different JDKs must agree. */
    @ParameterizedTest
    @ValueSource(strings = { "Ad{1DF00}a", "{A7D0}da", "{31350}{31351}" })
    void shouldRefuseCharactersThatSomeJdksDoNotKnow(final String given)
    {
        assertEquals(RefusalCode.NAME_MALFORMED, check(given).refusal());
    }

    @ParameterizedTest
    @CsvSource({
        "ada, ADA", "Ren{E9}, RENE{301}", "Stra{DF}e, STRASSE", "Stra{1E9E}e, strasse",
        "{3A3}{3AF}{3C3}{3C5}{3C6}{3BF}{3C2}, {3A3}{3AF}{3C3}{3C5}{3C6}{3BF}{3C3}",
        "I{307}brahim, {130}brahim", "{1112}{1161}{11AB}{1100}{1173}{11AF}, {D55C}{AE00}", "{2163}an, IVan",
        "{FB01}nn, Finn", "{1D400}{1D41D}{1D41A}, Ada", "{FF71}{FF72}{FF73}, {30A2}{30A4}{30A6}",
        "{645}{6CC}{200C}{62E}{648}, {645}{6CC}{62E}{648}", "Ada{2007}{2009}L, ada l", "Iris, iris" })
    void shouldTreatNamesAsTheSameThatDifferInFormOrCase(final String one, final String other)
    {
        assertEquals(check(one).folded(), check(other).folded());
        assertEquals(check(one).keyHigh(), check(other).keyHigh());
        assertEquals(check(one).keyLow(), check(other).keyLow());
    }

    @ParameterizedTest
    @CsvSource({
        "PayPaI, paypal", "R0bert, Robert", "Player1, Playerl", "corn, com", "{410}{420}{422}, APT",
        "{456}{440}{430}, ipa", "{131}ris, iris", "Adm{131}n, Admin" })
    void shouldFindNamesThatLookAlike(final String one, final String other)
    {
        assertEquals(rules.appearance(textOf(one)), rules.appearance(textOf(other)));
        assertNotEquals(NameRules.fold(textOf(one)), NameRules.fold(textOf(other)));
    }

    @ParameterizedTest
    @CsvSource({ "Ada, Ade", "Ada_L, Ada L", "Rene, Ren{E9}" })
    void shouldKeepDifferentNamesApart(final String one, final String other)
    {
        assertNotEquals(check(one).folded(), check(other).folded());
        assertNotEquals(check(one).keyHigh(), check(other).keyHigh());
        assertNotEquals(rules.appearance(textOf(one)), rules.appearance(textOf(other)));
    }

    @ParameterizedTest
    @ValueSource(strings = { "admin", "ADMIN", "Adm{131}n", "ADM1N", "{410}dmin", "{430}dmin", "MUSTER", "muster" })
    void shouldRefuseReservedNamesAndThoseThatLookLikeThem(final String given)
    {
        final RefusalCode refusal = check(given).refusal();
        assertEquals(given.startsWith("{") ? RefusalCode.NAME_SCRIPTS : RefusalCode.NAME_RESERVED, refusal);
    }

    @Test
    void shouldAcceptTheLongestName()
    {
        assertEquals(RefusalCode.NONE, check("Abcdefghijklmnop").refusal());
        assertEquals(RefusalCode.NONE, check("{430}".repeat(16)).refusal());
        assertEquals(RefusalCode.NONE, check("{738B}".repeat(10)).refusal());
        assertEquals(RefusalCode.NAME_TOO_LONG, check("{738B}".repeat(11)).refusal());
    }

    private CheckedName check(final String given)
    {
        final byte[] bytes = textOf(given).getBytes(StandardCharsets.UTF_8);
        return rules.check(bytes, bytes.length);
    }

    private static String textOf(final String given)
    {
        return CODE_POINT.matcher(given).replaceAll(
            (it) -> Character.toString(Integer.parseInt(it.group(1), 16)).replace("\\", "\\\\").replace("$", "\\$"));
    }
}
