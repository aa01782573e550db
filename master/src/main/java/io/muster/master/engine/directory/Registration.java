package io.muster.master.engine.directory;

import io.muster.master.engine.log.Digest;

import java.util.List;

/**
 * The registration of a node. Each incarnation creates one, so it may consist of objects.
 *
 * @param capacity      maximum number of users of a session node, or of instances of a game node.
 * @param eventEndpoint host:port at which the node receives events.
 * @param playEndpoint  host:port at which the node receives inputs or outputs from the other kind of node.
 * @param role          fields that only nodes of this kind have.
 */
public record Registration(int capacity, String eventEndpoint, String playEndpoint, RolePart role)
{
    /** Maximum number of games of one node. Beyond it the registration is refused with REGISTRATION_MALFORMED. */
    public static final int GAMES_MAX = 32;

    /** Maximum length of an endpoint or host, in bytes. Beyond it: REGISTRATION_MALFORMED. */
    public static final int TEXT_BYTES_MAX = 255;

    private static final int PORT_MAX = 65_535;

    /** Adds all fields to a hash. Equal registrations have equal hashes on all replicas. */
    void addTo(final Digest hash)
    {
        hash.add(role.kind().value());
        hash.add(capacity);
        hash.add(role.tcpPort());
        hash.add(role.webSocketPort());
        final List<GameOffer> games = role.games();
        for (int i = 0; i < games.size(); i++)
        {
            final GameOffer game = games.get(i);
            hash.add(game.typeHead());
            hash.add(game.typeTail());
            hash.add((long)game.seatsMin() << Integer.SIZE | game.seatsMax());
            if (game.startTimeoutMs() != 0)
            {
                hash.add(game.startTimeoutMs()); // Without it the hash is the same as in snapshots of version 1.
            }
        }
        add(hash, eventEndpoint);
        add(hash, playEndpoint);
        add(hash, role.playerHost());
        if (!role.webSocketUrl().isEmpty())
        {
            add(hash, role.webSocketUrl()); // Without it the hash is the same as in snapshots of version 3.
        }
    }

    private static void add(final Digest hash, final String text)
    {
        hash.add(text.length());
        for (int i = 0; i < text.length(); i++)
        {
            hash.add(text.charAt(i));
        }
    }

    /** True if the fields that all roles share are valid. The node's role checks the others. */
    public boolean isCommonPartWellFormed()
    {
        return capacity > 0 &&
            isEndpoint(eventEndpoint) &&
            isEndpoint(playEndpoint);
    }

    /** True for a port and for 0. */
    public static boolean isPortOrNone(final int port)
    {
        return port >= 0 && port <= PORT_MAX;
    }

    private static boolean isEndpoint(final String text)
    {
        final int colon = text.lastIndexOf(':');
        if (colon < 1 || text.length() - colon < 2 || text.length() - colon > 6 || !isPrintable(text))
        {
            return false;
        }
        int port = 0;
        for (int i = colon + 1; i < text.length(); i++)
        {
            final char digit = text.charAt(i);
            if (digit < '0' || digit > '9')
            {
                return false;
            }
            port = 10 * port + digit - '0';
        }
        return port > 0 && port <= PORT_MAX;
    }

    /** Requires printable ASCII without blanks, so that the text is safe in a channel URI or a log line. */
    public static boolean isPrintable(final String text)
    {
        for (int i = 0; i < text.length(); i++)
        {
            if (text.charAt(i) <= ' ' || text.charAt(i) >= 0x7F || text.charAt(i) == '|')
            {
                return false;
            }
        }
        return text.length() <= TEXT_BYTES_MAX;
    }

    /** Returns a copy with another capacity, which may be 0 after the node has registered. */
    Registration withCapacity(final int newCapacity)
    {
        return new Registration(newCapacity, eventEndpoint, playEndpoint, role);
    }

    /** Returns the node's offer of a game type, or null. */
    public GameOffer offerOf(final long typeHead, final long typeTail)
    {
        final List<GameOffer> games = role.games();
        for (int i = 0; i < games.size(); i++)
        {
            if (games.get(i).isOf(typeHead, typeTail))
            {
                return games.get(i);
            }
        }
        return null;
    }
}
