package io.muster.node.playername;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.NameKey;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Collection;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.codecs.RefusalCode.NAME_EMPTY;
import static io.muster.codecs.RefusalCode.NAME_MALFORMED;
import static io.muster.codecs.RefusalCode.NAME_MARKS;
import static io.muster.codecs.RefusalCode.NAME_RESERVED;
import static io.muster.codecs.RefusalCode.NAME_SCRIPTS;
import static io.muster.codecs.RefusalCode.NAME_SYMBOL;
import static io.muster.codecs.RefusalCode.NAME_TOO_LONG;
import static io.muster.codecs.RefusalCode.NAME_TOO_SHORT;
import static io.muster.codecs.RefusalCode.NONE;

/**
 * Cleans and checks the names of players, so that two names that look the same are the same. The rules follow RFC 8266
 * (nicknames) and Unicode Technical Standard 39. A check allocates; a connection logs in once.
 */
public final class NameRules
{
    /** Maximum length of a name before it is cleaned, in bytes. */
    public static final int GIVEN_BYTES_MAX = 256;
    /** Maximum length of a cleaned name, in bytes. */
    public static final int NAME_BYTES_MAX = 32;

    private static final int CHARACTERS_MIN = 2;
    private static final int CHARACTERS_MAX = 16;
    /** The first pass, and the repetitions of RFC 8264, section 7. */
    private static final int PASSES_MAX = 4;
    private static final CharacterTable TABLE = new CharacterTable();

    private final CharacterRules characters = new CharacterRules(TABLE);
    private final Set<String> reserved;

    /** @param reservedNames names that no player may have. Names that look like one of them are refused too. */
    public NameRules(final Collection<String> reservedNames)
    {
        reserved = reservedNames.stream()
            .flatMap((name) -> Stream.of(name, name.toUpperCase(Locale.ROOT), fold(name)))
            .map(this::appearance)
            .collect(Collectors.toUnmodifiableSet());
    }

    /** Checks a name as a player typed it. */
    public CheckedName check(final byte[] given, final int length)
    {
        final String decoded = decode(given, length);
        if (decoded == null || characters.hasForbidden(decoded.codePoints().toArray()))
        {
            return CheckedName.refused(NAME_MALFORMED);
        }
        final String text = clean(decoded);
        final RefusalCode refusal = text == null ? NAME_MALFORMED : refusalOf(text);
        if (refusal != NONE)
        {
            return CheckedName.refused(refusal);
        }
        final String folded = fold(text);
        return reserved.contains(appearance(text)) || reserved.contains(appearance(folded)) ?
            CheckedName.refused(NAME_RESERVED) : CheckedName.valid(text, folded);
    }

    /** Checks a name that is decoded already. */
    public CheckedName check(final String given)
    {
        final byte[] bytes = given.getBytes(StandardCharsets.UTF_8);
        return bytes.length > GIVEN_BYTES_MAX ? CheckedName.refused(NAME_TOO_LONG) : check(bytes, bytes.length);
    }

    private RefusalCode refusalOf(final String name)
    {
        final int[] text = name.codePoints().toArray();
        final int count = characters.count(text);
        if (characters.hasSymbol(text))
        {
            return NAME_SYMBOL;
        }
        if (name.codePoints().noneMatch(Character::isLetterOrDigit))
        {
            return NAME_EMPTY;
        }
        if (CharacterRules.isMark(text[0]) ||
            characters.hasStackedMarks(Normalizer.normalize(name, Normalizer.Form.NFD).codePoints().toArray()))
        {
            return NAME_MARKS;
        }
        if (characters.hasInvisibleJoiner(text))
        {
            return NAME_MALFORMED;
        }
        if (!ScriptRules.isValid(text))
        {
            return NAME_SCRIPTS;
        }
        final boolean isTooLong =
            count > CHARACTERS_MAX || name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX;
        return isTooLong ? NAME_TOO_LONG : count < CHARACTERS_MIN ? NAME_TOO_SHORT : NONE;
    }

    /** Returns null if the bytes are not well-formed UTF-8. */
    private static String decode(final byte[] given, final int length)
    {
        try
        {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(given, 0, length)).toString();
        }
        catch (final CharacterCodingException ex)
        {
            return null;
        }
    }

    /** Normalizes spaces, apostrophes and the forms of characters. Returns null if the result does not get stable. */
    private static String clean(final String given)
    {
        String text = given;
        for (int pass = 0; pass < PASSES_MAX; pass++)
        {
            final String spaced = text.replaceAll("\\p{Zs}+", " ").replace('\u2019', '\'').strip();
            final String cleaned = Normalizer.normalize(spaced, Normalizer.Form.NFKC);
            if (cleaned.equals(text))
            {
                return text;
            }
            text = cleaned;
        }
        return null;
    }

    /** Removes differences of case, and joiners, as NFKC_Casefold of Unicode does. */
    static String fold(final String text)
    {
        return NameKey.fold(text);
    }

    /** Returns a text that is equal for names that look alike in Latin letters. */
    String appearance(final String text)
    {
        final StringBuilder latin = new StringBuilder();
        Normalizer.normalize(text, Normalizer.Form.NFD).codePoints()
            .filter((it) -> !CharacterTable.isJoiner(it))
            .forEach((it) -> latin.append(TABLE.lookalike(it)));
        return fold(latin.toString());
    }

    int count(final String text)
    {
        return characters.count(text.codePoints().toArray());
    }
}
