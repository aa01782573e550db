package io.muster.operations.cluster;

import io.muster.game.json.JsonException;
import io.muster.game.json.JsonText;
import io.muster.node.error.ErrorCode;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds numbers with a comma in them, such as {@code [1,000, 2,500]}, which JSON reads as several. A game node must
 * load such balance data if a cluster has stored it, so a version is checked before it is stored.
 */
final class SplitNumbers
{
    /** Numbers without a space between them that are also one number, with thousands or with a decimal comma. */
    private static final Pattern ONE_NUMBER = Pattern.compile("-?([1-9][0-9]{0,2}(,[0-9]{3}){1,6}(\\.[0-9]+)?|" +
        "(0|[1-9][0-9]*|[1-9][0-9]{0,2}(\\.[0-9]{3}){1,6}),[0-9]+)");

    private final JsonText text;
    private JsonException doubt;
    private String number = "";
    private int numberLine;
    private long numberEnd;
    /** The first place in the present list that looks like one number, such as 2,500 or 0,5. */
    private JsonException group;
    private boolean hasSpacedComma;

    /** The first leading zero right after a comma in the present list. In [9,05] or [050,100,025] it only pads. */
    private JsonException split;
    private boolean isSurelySplit;
    private boolean isPadded;

    /** The numbers since the last space. */
    private final StringBuilder run = new StringBuilder();
    /** The first run of the present list that is also one number. */
    private JsonException ambiguity;
    /** True if a run of the present list can only be several numbers, such as a row of a table. */
    private boolean hasRow;

    private SplitNumbers(final JsonText text)
    {
        this.text = text;
    }

    /**
     * Returns a sentence about the first number that may be misread.
     *
     * @throws io.muster.node.error.CodedException VERSION_INVALID for a number that is misread.
     */
    static Optional<String> check(final String file, final String json)
    {
        try
        {
            return Optional.ofNullable(new SplitNumbers(JsonText.of(file, json)).scan()).map(Exception::getMessage);
        }
        catch (final JsonException ex)
        {
            // The reader of the file reports this error, with its field.
            return Optional.empty();
        }
    }

    private JsonException scan()
    {
        for (; !text.token().isEmpty(); text.next())
        {
            if (text.token().matches("-?[0-9].*"))
            {
                onNumber(text.token());
            }
            else if (!text.token().equals(","))
            {
                if (isSurelySplit || split != null && hasSpacedComma && !isPadded)
                {
                    throw ErrorCode.VERSION_INVALID.exception(split.getMessage());
                }
                endRun();
                if (ambiguity != null && hasSpacedComma && !hasRow)
                {
                    throw ErrorCode.VERSION_INVALID.exception(ambiguity.getMessage());
                }
                ambiguity = null;
                hasRow = false;
                doubt = doubt == null && hasSpacedComma ? group : doubt;
                number = "";
                group = null;
                hasSpacedComma = false;
                split = null;
                isPadded = false;
            }
        }
        return doubt;
    }

    private void onNumber(final String next)
    {
        final boolean isAdjacent = text.offset() == numberEnd + 1;
        final boolean mayContinue = isAdjacent && number.matches("-?(0|[1-9][0-9]*)");
        if (next.matches("-?0[0-9].*"))
        {
            final JsonException error = text.error(text.line(), JsonText.shortened(next) +
                " is no number of JSON; write it as 1000 or 0.5, without separators and leading zeros");
            final boolean hasThousands = number.matches("-?[0-9]{1,3}") && next.matches("[0-9]{3}(\\..*)?");
            split = split == null && mayContinue ? error : split;
            isSurelySplit |= mayContinue && !isPadded && (hasThousands || number.matches("-?0"));
            isPadded |= !mayContinue;
            doubt = doubt == null ? error : doubt;
        }
        if (mayContinue && group == null && (number.equals("0") || next.matches("[0-9]{3}(\\..*)?")))
        {
            group = text.error(text.line(),
                number + "," + next + " is read as two numbers; if that is meant, write a space after the comma");
        }
        hasSpacedComma |= !number.isEmpty() && !isAdjacent;
        if (!isAdjacent)
        {
            endRun();
        }
        run.append(run.isEmpty() ? "" : ",").append(next);
        number = next;
        numberLine = text.line();
        numberEnd = text.offset() + next.length();
    }

    private void endRun()
    {
        if (!ONE_NUMBER.matcher(run).matches())
        {
            hasRow |= run.indexOf(",") >= 0;
        }
        else if (ambiguity == null)
        {
            ambiguity = text.error(numberLine, JsonText.shortened(run.toString()) + " is ambiguous; write one " +
                "number as 1500 or 1.5, and several with a space after each comma");
        }
        run.setLength(0);
    }
}
