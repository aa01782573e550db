package io.muster.node.link;

import io.muster.codecs.GameTypes;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RegisterNodeEncoder;
import io.muster.node.BuildVersion;
import org.agrona.MutableDirectBuffer;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * A description of a node, which it sends to the master when it registers.
 *
 * @param capacity      users of a session node, instances of a game node.
 * @param eventEndpoint {@code host:port} (UDP) at which the node receives events of the master.
 * @param playEndpoint  {@code host:port} (UDP) at which the node receives inputs or outputs.
 * @param role          fields that only nodes of this kind have.
 */
public record NodeRegistration(int capacity, String eventEndpoint, String playEndpoint, RolePart role)
{
    /** Game types of one node: the registration is one command, which fits into one datagram. */
    public static final int GAME_TYPES_MAX = 16;

    /** Bytes of a host or an endpoint. */
    public static final int ADDRESS_BYTES_MAX = 200;

    /** The part of a registration that depends on the kind of the node. The fields of other kinds are 0 or empty. */
    public sealed interface RolePart
    {
        NodeKind kind();

        default int tcpPort()
        {
            return 0;
        }

        default int webSocketPort()
        {
            return 0;
        }

        default String playerHost()
        {
            return "";
        }

        default String webSocketUrl()
        {
            return "";
        }

        default List<GameTypeOffer> gameTypes()
        {
            return List.of();
        }
    }

    /**
     * The address at which players connect to a session node.
     *
     * @param tcpPort       or 0.
     * @param webSocketPort or 0.
     * @param playerHost    or empty.
     * @param webSocketUrl  for players that connect over WebSocket; empty for playerHost and webSocketPort.
     */
    public record SessionPart(int tcpPort, int webSocketPort, String playerHost, String webSocketUrl)
        implements RolePart
    {
        public SessionPart
        {
            requireShort(playerHost);
            requireShort(webSocketUrl);
        }

        /** An address without a URL. */
        public SessionPart(final int tcpPort, final int webSocketPort, final String playerHost)
        {
            this(tcpPort, webSocketPort, playerHost, "");
        }

        @Override
        public NodeKind kind()
        {
            return NodeKind.SESSION;
        }
    }

    /** The games that a game node runs, at most {@link #GAME_TYPES_MAX}. */
    public record GamePart(List<GameTypeOffer> gameTypes) implements RolePart
    {
        public GamePart
        {
            if (gameTypes.size() > GAME_TYPES_MAX)
            {
                throw new IllegalArgumentException("a node runs at most " + GAME_TYPES_MAX + " game types");
            }
            gameTypes = List.copyOf(gameTypes);
        }

        @Override
        public NodeKind kind()
        {
            return NodeKind.GAME;
        }
    }

    /** The part of a match node, which has no fields. */
    public record MatchPart() implements RolePart
    {
        @Override
        public NodeKind kind()
        {
            return NodeKind.MATCH;
        }
    }

    /** The part of a world node, which has no fields. */
    public record WorldPart() implements RolePart
    {
        @Override
        public NodeKind kind()
        {
            return NodeKind.WORLD;
        }
    }

    /**
     * A game that the node runs.
     *
     * @param seatsMin       default number of seats.
     * @param seatsMax       maximum number of seats.
     * @param startTimeoutMs time within which an instance must start; 0: the master's limit for all games.
     */
    public record GameTypeOffer(String gameType, int seatsMin, int seatsMax, int startTimeoutMs)
    {
        /** An offer of a game that starts within the master's limit for all games. */
        public GameTypeOffer(final String gameType, final int seatsMin, final int seatsMax)
        {
            this(gameType, seatsMin, seatsMax, 0);
        }
    }

    public NodeRegistration
    {
        requireShort(eventEndpoint);
        requireShort(playEndpoint);
    }

    /** Writes the command {@code RegisterNode}, header first. */
    int encode(final MutableDirectBuffer buffer, final int offset, final long savedIncarnation)
    {
        final RegisterNodeEncoder command = new RegisterNodeEncoder()
            .wrapAndApplyHeader(buffer, offset, new MessageHeaderEncoder())
            .capacity(capacity)
            .tcpPort(role.tcpPort())
            .webSocketPort(role.webSocketPort())
            .kind(role.kind())
            .savedIncarnation(savedIncarnation)
            .featureLevel(MessageHeaderEncoder.SCHEMA_VERSION)
            .putBuild(BuildVersion.bytes(RegisterNodeEncoder.buildLength()), 0);
        final RegisterNodeEncoder.GameTypesEncoder offers = command.gameTypesCount(role.gameTypes().size());
        for (final GameTypeOffer offer : role.gameTypes())
        {
            offers.next().putGameType(GameTypes.bytesOf(offer.gameType), 0)
                .seatsMin((short)offer.seatsMin)
                .seatsMax((short)offer.seatsMax)
                .startTimeoutMs(offer.startTimeoutMs);
        }
        command.eventEndpoint(eventEndpoint)
            .playEndpoint(playEndpoint)
            .playerHost(role.playerHost())
            .webSocketUrl(role.webSocketUrl());
        return MessageHeaderEncoder.ENCODED_LENGTH + command.encodedLength();
    }

    private static void requireShort(final String address)
    {
        if (address.getBytes(StandardCharsets.UTF_8).length > ADDRESS_BYTES_MAX)
        {
            throw new IllegalArgumentException("an address has at most " + ADDRESS_BYTES_MAX + " bytes: " + address);
        }
    }
}
