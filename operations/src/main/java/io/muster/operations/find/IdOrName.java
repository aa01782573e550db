package io.muster.operations.find;

/**
 * An account or a user as an operator names it. Players may choose names of digits, so {@code 42} can be the id of one
 * player and the name of another. {@code id:42} and {@code name:42} say which is meant.
 *
 * @param text without such a prefix.
 */
public record IdOrName(String text, boolean mayBeId, boolean mayBeName)
{
    public static IdOrName of(final String given)
    {
        return new IdOrName(given.replaceFirst("^id:(?=\\d{1,18}$)|^name:(?=.)", ""),
            given.matches("id:\\d{1,18}|[1-9]\\d{0,17}"), !given.matches("id:\\d{1,18}"));
    }

    /** Returns the id, if the text {@link #mayBeId}. */
    public long id()
    {
        return Long.parseLong(text);
    }
}
