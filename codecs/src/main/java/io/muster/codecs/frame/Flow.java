package io.muster.codecs.frame;

/**
 * The processes that may send a message, and those that may receive it. The schema names them in the {@code
 * semanticType} of each message, such as {@code game>master}. An entry point of a process names the messages that it
 * accepts likewise.
 *
 * @param senders   one bit for each process.
 * @param receivers one bit for each process.
 */
public record Flow(int senders, int receivers)
{
    /** Every message. */
    public static final Flow ANY = new Flow(-1, -1);

    private static final int SESSION = 2;
    private static final int GAME = 4;
    private static final int CONSOLE = 32;
    private static final int MATCH = 128;
    private static final int WORLD = 256;

    /**
     * Parses a flow.
     *
     * @param text senders, {@code >}, receivers; several processes are separated by commas.
     */
    public static Flow of(final String text)
    {
        final String[] ends = text.split(">", -1);
        if (ends.length != 2)
        {
            throw new IllegalArgumentException("'" + text + "' is not sender>receiver");
        }
        return new Flow(bitsOf(ends[0]), bitsOf(ends[1]));
    }

    /** True if a message with another flow is accepted here: at least one sender and one receiver match. */
    public boolean admits(final Flow message)
    {
        return (senders & message.senders) != 0 && (receivers & message.receivers) != 0;
    }

    private static int bitsOf(final String names)
    {
        int bits = 0;
        for (final String name : names.split(",", -1))
        {
            bits |= bitOf(name);
        }
        return bits;
    }

    private static int bitOf(final String name)
    {
        return switch (name)
        {
            case "player" -> 1;
            case "session" -> SESSION;
            case "game" -> GAME;
            case "master" -> 8;
            case "replica" -> 16;
            case "console" -> CONSOLE;
            case "capture" -> 64;
            case "match" -> MATCH;
            case "world" -> WORLD;
            case "node" -> SESSION | GAME | MATCH | WORLD;
            case "client" -> SESSION | CONSOLE | WORLD;
            default -> throw new IllegalArgumentException("unknown process '" + name + "'");
        };
    }
}
