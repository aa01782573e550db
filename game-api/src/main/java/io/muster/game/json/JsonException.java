package io.muster.game.json;

/** An error at a place in a {@link JsonText}. */
public final class JsonException extends IllegalArgumentException
{
    private static final long serialVersionUID = 1;

    public final int line;
    /** The column at which the reader has stopped. */
    public final int column;
    /** The message without the place. */
    public final String problem;

    JsonException(final String name, final int line, final int column, final String problem)
    {
        super(name + ":" + line + ": " + problem);
        this.line = line;
        this.column = column;
        this.problem = problem;
    }
}
