package io.muster.master.engine.directory;

import io.muster.codecs.NodeKind;

import java.util.List;

/**
 * The part of a registration that depends on the kind of the node. Messages have the fields of all kinds side by side;
 * the fields of other kinds are 0 or empty.
 */
public sealed interface RolePart
{
    /** Returns the kind of the node. */
    NodeKind kind();

    /** Returns the port at which players connect, or 0. */
    default int tcpPort()
    {
        return 0;
    }

    /** Returns the port at which browsers connect, or 0. */
    default int webSocketPort()
    {
        return 0;
    }

    /** Returns the host at which players connect, or an empty text. */
    default String playerHost()
    {
        return "";
    }

    /** Returns the URL at which browsers connect instead of host and port, or an empty text. */
    default String webSocketUrl()
    {
        return "";
    }

    /** Returns the games that the node runs. */
    default List<GameOffer> games()
    {
        return List.of();
    }

    /** The address at which players connect to a session node. */
    record SessionPart(int tcpPort, int webSocketPort, String playerHost, String webSocketUrl) implements RolePart
    {
        /** An address without a URL. */
        public SessionPart(final int tcpPort, final int webSocketPort, final String playerHost)
        {
            this(tcpPort, webSocketPort, playerHost, "");
        }

        private boolean isEmpty()
        {
            return tcpPort == 0 && webSocketPort == 0 && playerHost.isEmpty() && webSocketUrl.isEmpty();
        }

        @Override
        public NodeKind kind()
        {
            return NodeKind.SESSION;
        }
    }

    /** The games that a game node runs. */
    record GamePart(List<GameOffer> games) implements RolePart
    {
        @Override
        public NodeKind kind()
        {
            return NodeKind.GAME;
        }
    }

    /** The part of a match node, which has no fields. */
    record MatchPart() implements RolePart
    {
        @Override
        public NodeKind kind()
        {
            return NodeKind.MATCH;
        }
    }

    /** The part of a world node, which has no fields. */
    record WorldPart() implements RolePart
    {
        @Override
        public NodeKind kind()
        {
            return NodeKind.WORLD;
        }
    }

    /** Returns the part of a node of a kind, or null if the kind is unknown or fields of another kind are set. */
    static RolePart of(final NodeKind kind, final SessionPart address, final List<GameOffer> games)
    {
        return switch (kind)
        {
            case SESSION -> games.isEmpty() ? address : null;
            case GAME -> address.isEmpty() ? new GamePart(games) : null;
            case MATCH -> address.isEmpty() && games.isEmpty() ? new MatchPart() : null;
            case WORLD -> address.isEmpty() && games.isEmpty() ? new WorldPart() : null;
            case SBE_UNKNOWN, NULL_VAL -> null;
        };
    }
}
