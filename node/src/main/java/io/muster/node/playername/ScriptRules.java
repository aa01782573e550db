package io.muster.node.playername;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

import static java.lang.Character.UnicodeScript.BOPOMOFO;
import static java.lang.Character.UnicodeScript.COMMON;
import static java.lang.Character.UnicodeScript.HAN;
import static java.lang.Character.UnicodeScript.HANGUL;
import static java.lang.Character.UnicodeScript.HIRAGANA;
import static java.lang.Character.UnicodeScript.INHERITED;
import static java.lang.Character.UnicodeScript.KATAKANA;
import static java.lang.Character.UnicodeScript.LATIN;

/**
 * Checks that a text is in one script, or in scripts that are commonly written together. This is the level Highly
 * Restrictive of Unicode Technical Standard 39. All digits must be of one system.
 */
final class ScriptRules
{
    private static final int DECIMAL = 10;
    private static final List<Set<UnicodeScript>> TOGETHER = List.of(
        EnumSet.of(LATIN, HAN, HIRAGANA, KATAKANA),
        EnumSet.of(LATIN, HAN, BOPOMOFO),
        EnumSet.of(LATIN, HAN, HANGUL));

    private ScriptRules()
    {
    }

    static boolean isValid(final int[] text)
    {
        final Set<UnicodeScript> scripts = EnumSet.noneOf(UnicodeScript.class);
        int zero = -1;
        for (final int character : text)
        {
            scripts.add(UnicodeScript.of(character));
            if (Character.isDigit(character))
            {
                final int zeroOfDigit = character - Character.digit(character, DECIMAL);
                if (zero != -1 && zero != zeroOfDigit)
                {
                    return false;
                }
                zero = zeroOfDigit;
            }
        }
        scripts.remove(COMMON);
        scripts.remove(INHERITED);
        return scripts.size() <= 1 || TOGETHER.stream().anyMatch((allowed) -> allowed.containsAll(scripts));
    }
}
