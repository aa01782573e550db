package io.muster.game;

import java.util.regex.Pattern;

/**
 * An event of a game for the studio's event stream: a name, perhaps a player, and fields. A game creates the object
 * once, and fills it for each {@link Stage#record}, which empties it again. Then nothing is allocated.
 * <pre>
 *   private final GameEvent bossKilled = new GameEvent("boss-killed");
 *   ...
 *   stage.record(bossKilled.by(player).with("boss", "dragon").with("seconds", 93));
 * </pre>
 * Not thread-safe: each instance of a game needs objects of its own.
 */
public final class GameEvent
{
    /** Maximum length of a name. */
    public static final int NAME_LENGTH_MAX = 48;

    /**
     * Maximum length of the fields as JSON, in which a character outside ASCII counts as six. The stream gets a notice
     * of the loss in place of a longer event.
     */
    public static final int FIELDS_LENGTH_MAX = 2_048;

    private static final Pattern NAME = Pattern.compile("[a-z0-9._-]{1," + NAME_LENGTH_MAX + "}");
    private static final int THOUSAND = 1_000;
    private static final double DECIMAL_MAX = 1e15;

    private final String name;
    private final StringBuilder fields = new StringBuilder("{}");

    private Player player;

    /** @throws IllegalArgumentException unless the name is 1 to 48 of {@code a-z 0-9 - _ .}. */
    public GameEvent(final String name)
    {
        if (!NAME.matcher(name).matches())
        {
            throw new IllegalArgumentException(
                "the name of an event is 1 to " + NAME_LENGTH_MAX + " of a-z 0-9 - _ ., not '" + name + "'");
        }

        this.name = name;
    }

    /** Sets the player whom the event is about, or null. The stream gets its ids, and not its name. */
    public GameEvent by(final Player newPlayer)
    {
        player = newPlayer;
        return this;
    }

    /** Adds a whole number. */
    public GameEvent with(final String field, final long value)
    {
        begin(field).append(value);
        return end();
    }

    /** Adds a number with three decimals. A value that is not between -10^15 and 10^15 becomes null. */
    public GameEvent with(final String field, final double value)
    {
        // The JDK's own form of a double differs between its versions, so a replay would differ too.
        if (Math.abs(value) < DECIMAL_MAX)
        {
            final long thousandths = Math.round(Math.abs(value) * THOUSAND);
            begin(field).append(value < 0 ? "-" : "").append(thousandths / THOUSAND);
            final int point = fields.length();
            fields.append(THOUSAND + thousandths % THOUSAND).setCharAt(point, '.');
            return end();
        }

        return with(field, null);
    }

    /** Adds true or false. */
    public GameEvent with(final String field, final boolean value)
    {
        begin(field).append(value);
        return end();
    }

    /** Adds a text, or null. */
    public GameEvent with(final String field, final CharSequence value)
    {
        begin(field);
        if (value == null)
        {
            fields.append("null");
        }
        else
        {
            quote(value);
        }

        return end();
    }

    private StringBuilder begin(final String field)
    {
        fields.setLength(Math.min(fields.length() - 1, FIELDS_LENGTH_MAX));
        if (fields.length() > 1)
        {
            fields.append(',');
        }

        quote(field);
        return fields.append(':');
    }

    private GameEvent end()
    {
        fields.append('}');
        return this;
    }

    private void quote(final CharSequence text)
    {
        fields.append('"');
        for (int i = 0; i < text.length() && fields.length() <= FIELDS_LENGTH_MAX; i++)
        {
            final char c = text.charAt(i);
            if (c >= ' ' && c <= '~' && c != '"' && c != '\\')
            {
                fields.append(c);
            }
            else
            {
                fields.append("\\u");
                for (int shift = Character.SIZE - 4; shift >= 0; shift -= 4)
                {
                    fields.append(Character.forDigit(c >> shift & 0xF, 16));
                }
            }
        }

        fields.append('"');
    }

    /** Returns the name. */
    public String name()
    {
        return name;
    }

    /** Returns the user id of the player, or 0. */
    public long userId()
    {
        return player == null ? 0 : player.userId();
    }

    /** Returns the account id of the player, or 0. */
    public long accountId()
    {
        return player == null ? 0 : player.accountId();
    }

    /** Returns the fields as a JSON object in ASCII, until the next change. They are empty if they are too long. */
    public CharSequence fields()
    {
        return isTooLong() ? "" : fields;
    }

    /** True if the fields exceed {@link #FIELDS_LENGTH_MAX}. */
    public boolean isTooLong()
    {
        return fields.length() > FIELDS_LENGTH_MAX;
    }

    /** Removes the player and the fields. */
    public GameEvent clear()
    {
        player = null;
        fields.setLength(1);
        return end();
    }
}
