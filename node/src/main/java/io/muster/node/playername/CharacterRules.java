package io.muster.node.playername;

import static io.muster.node.playername.CharacterTable.ZERO_WIDTH_NON_JOINER;
import static io.muster.node.playername.CharacterTable.isJoiner;

/** Rules for single characters of a name and their neighbours. A text is an array of code points. */
final class CharacterRules
{
    private static final int MARKS_MAX = 4;
    private static final int MIDDLE_DOT = 0xB7;
    private static final int KATAKANA_MIDDLE_DOT = 0x30FB;
    private static final String PUNCTUATION = " -_.'";

    private final CharacterTable table;

    CharacterRules(final CharacterTable table)
    {
        this.table = table;
    }

    /** True if a text has control characters, invisible characters, or characters that Unicode 13 does not have. */
    boolean hasForbidden(final int[] text)
    {
        for (final int character : text)
        {
            final boolean isForbidden = switch (Character.getType(character))
            {
                case Character.UNASSIGNED, Character.CONTROL, Character.PRIVATE_USE, Character.SURROGATE,
                    Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
                default -> table.later.get(character) || table.ignorable.get(character);
            };
            if (isForbidden)
            {
                return true;
            }
        }
        return false;
    }

    /** True if a text has other characters than letters, marks, digits, joiners and some punctuation. */
    boolean hasSymbol(final int[] text)
    {
        for (int i = 0; i < text.length; i++)
        {
            final int character = text[i];
            final boolean isAllowed = Character.isLetterOrDigit(character) || isMark(character) ||
                isJoiner(character) || PUNCTUATION.indexOf(character) >= 0 || character == KATAKANA_MIDDLE_DOT ||
                character == MIDDLE_DOT && at(text, i - 1) == 'l' && at(text, i + 1) == 'l';
            if (!isAllowed)
            {
                return true;
            }
        }
        return false;
    }

    /** True if a text repeats a mark or has more than four in a row. The text must be decomposed. */
    boolean hasStackedMarks(final int[] text)
    {
        int marks = 0;
        for (int i = 0; i < text.length; i++)
        {
            marks = isNonSpacingMark(text[i]) ? marks + 1 : 0;
            if (marks > MARKS_MAX || marks > 1 && text[i] == text[i - 1])
            {
                return true;
            }
        }
        return false;
    }

    /** True if a joiner is where it changes nothing that a reader can see. See RFC 5892, A.1 and A.2. */
    boolean hasInvisibleJoiner(final int[] text)
    {
        for (int i = 0; i < text.length; i++)
        {
            final boolean isVisible = !isJoiner(text[i]) || i > 0 && table.virama.get(text[i - 1]) ||
                text[i] == ZERO_WIDTH_NON_JOINER && isBetweenJoiningLetters(text, i);
            if (!isVisible)
            {
                return true;
            }
        }
        return false;
    }

    private boolean isBetweenJoiningLetters(final int[] text, final int index)
    {
        int before = index - 1;
        while (before >= 0 && isNonSpacingMark(text[before]))
        {
            before--;
        }
        int after = index + 1;
        while (after < text.length && isNonSpacingMark(text[after]))
        {
            after++;
        }
        return table.joinsNext.get(at(text, before)) && table.joinsPrevious.get(at(text, after));
    }

    /** Returns the number of characters as a reader counts them: grapheme clusters. */
    int count(final int[] text)
    {
        int count = 0;
        for (int i = 0; i < text.length; i++)
        {
            final boolean continues = i > 0 &&
                (isMark(text[i]) || isJoiner(text[i]) || table.consonant.get(text[i]) && isLinked(text, i));
            count += continues ? 0 : 1;
        }
        return count;
    }

    /** True if a consonant forms a conjunct with the one before it. */
    private boolean isLinked(final int[] text, final int index)
    {
        boolean hasLinker = false;
        int before = index - 1;
        while (before >= 0 && (isNonSpacingMark(text[before]) || text[before] == CharacterTable.ZERO_WIDTH_JOINER))
        {
            hasLinker |= table.linker.get(text[before]);
            before--;
        }
        return hasLinker && table.consonant.get(at(text, before));
    }

    static boolean isMark(final int character)
    {
        return isNonSpacingMark(character) || Character.getType(character) == Character.COMBINING_SPACING_MARK;
    }

    private static boolean isNonSpacingMark(final int character)
    {
        return Character.getType(character) == Character.NON_SPACING_MARK;
    }

    private static int at(final int[] text, final int index)
    {
        return index < 0 || index >= text.length ? 0 : text[index];
    }
}
