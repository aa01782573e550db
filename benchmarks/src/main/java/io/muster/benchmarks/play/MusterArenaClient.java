package io.muster.benchmarks.play;

import io.muster.bots.games.InstanceChoice;
import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Output;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.OutputDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.SeatReason;
import io.muster.codecs.player.Messages.Find;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.ProcessKind;

import javax.net.ssl.SSLContext;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Connects players to Muster with the Java SDK. The first player of a room creates each round, and the others join it
 * by its id, so that rooms are as full as on the other servers. Each player also searches once a round, as bots do.
 */
final class MusterArenaClient implements ArenaClient
{
    static final int ENVELOPE_BYTES =
        MessageHeaderDecoder.ENCODED_LENGTH + OutputDecoder.BLOCK_LENGTH + OutputDecoder.payloadHeaderLength();

    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(200);

    /** A request that is repeated at once would exceed its rate limit, and flood the server. */
    private final List<Runnable> retries = new ArrayList<>();
    private final Client client;
    private final boolean isTyped;
    private final String game;
    private final Map<RefusalCode, Integer> disconnects = new EnumMap<>(RefusalCode.class);
    private long retriedNs = System.nanoTime();

    MusterArenaClient(final ClientSettings settings, final PlayServer server)
    {
        isTyped = server == PlayServer.TYPED || server.playsMeadow();
        game = switch (server.base())
        {
            case TYPED -> "typed-arena";
            case ENDLESS -> EndlessArena.NAME;
            case GAME -> Meadow.NAME;
            default -> "arena";
        };
        settings.inputsMax = 10 * ArenaLoad.RATE; // A whole round: a stall is latency, and no loss.
        client = new Client(settings);
    }

    static ClientSettings settingsOf(final LocalCluster cluster, final SSLContext tlsOrNull, final boolean hasDatagrams)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.nodes(ProcessKind.SESSION).stream()
            .map((node) -> SessionNode.of((tlsOrNull == null ? "ws://" : "wss://") + node.spec()
                .host() + ":" + node.spec().webSocketPort())).toList();
        settings.tls = tlsOrNull;
        settings.datagrams = hasDatagrams;
        return settings;
    }

    /** Returns the number of lost connections for each reason. Their players have resumed. */
    Map<RefusalCode, Integer> disconnects()
    {
        return disconnects;
    }

    @Override
    public void openRoom(final int room, final List<ArenaPlayer> players)
    {
        final List<RoomMember> members = new ArrayList<>();
        for (final ArenaPlayer player : players)
        {
            final RoomMember member = new RoomMember(player, members);
            member.sdk.login("player-" + room + "-" + members.size());
            members.add(member);
        }
    }

    @Override
    public void poll(final long nowNs)
    {
        if (nowNs - retriedNs >= RETRY_NS)
        {
            retriedNs = nowNs;
            retries.forEach(Runnable::run);
            retries.clear();
        }
        client.poll(nowNs);
    }

    @Override
    public void close()
    {
        client.close();
    }

    private final class RoomMember implements PlayerListener
    {
        private final Player sdk = client.player(this);
        private final ArenaPlayer arena;
        private final List<RoomMember> members;
        private TypedArenaSeat typedSeat;
        private Runnable lastRequest;
        private boolean isLoggedIn;
        private boolean isWaiting;
        private boolean isPlaying;

        RoomMember(final ArenaPlayer arena, final List<RoomMember> members)
        {
            this.arena = arena;
            this.members = members;
        }

        @Override
        public void onWelcome(final Player player, final boolean resumed)
        {
            if (!isLoggedIn)
            {
                isLoggedIn = true;
                awaitRound();
            }
        }

        @Override
        public void onSeatGranted(final Player player, final long requestSeq)
        {
            typedSeat = isTyped ? new TypedArenaSeat(arena, game.equals(Meadow.NAME)) : null;
            // An output may arrive before the game node accepts inputs.
            arena.onSeated(player.seat(), null);
            if (this == members.get(0))
            {
                final long instanceId = player.instanceId();
                members.forEach((member) -> member.isWaiting = false);
                members.stream().skip(1).forEach((member) -> member.request(() -> member.sdk.join(instanceId)));
            }
        }

        @Override
        public void onAttached(final Player player)
        {
            if (!isPlaying && !isTyped)
            {
                isPlaying = true;
                arena.onSeated(player.seat(), (input) -> player.input(input, 0, input.capacity()) != 0);
            }
        }

        @Override
        public void onOutput(final Player player, final Output output)
        {
            final long nowNs = System.nanoTime();
            if (arena.onOutput(output.payload(), 0, ENVELOPE_BYTES + output.payload().capacity(), nowNs))
            {
                arena.onRoundOver(output.ackedInputSeq(), nowNs);
            }
        }

        @Override
        public void onState(final Player player, final int key, final Output state)
        {
            if (isTyped)
            {
                typedSeat.onState(player, key, state, System.nanoTime());
            }
        }

        @Override
        public void onSeatClosed(
            final Player player, final long requestSeq, final long instanceId, final SeatReason reason,
            final String text)
        {
            isPlaying = false;
            arena.onSeatClosed();
            awaitRound();
        }

        private void awaitRound()
        {
            sdk.request(new Find().gameType(game).instancesMax(InstanceChoice.FIND_MAX));
            isWaiting = true;
            if (members.stream().allMatch((member) -> member.isWaiting))
            {
                members.get(0).request(() -> members.get(0).sdk.rooms().create(game,
                    InstanceOptions.DEFAULT.seats(ArenaLoad.SEATS)));
            }
        }

        private void request(final Runnable request)
        {
            lastRequest = request;
            request.run();
        }

        @Override
        public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
        {
            if (cause.code() != RefusalCode.RATE_LIMITED && cause.code() != RefusalCode.GAME_NODES_FULL &&
                cause.code() != RefusalCode.INSTANCE_UNAVAILABLE)
            {
                throw new CodedException(ErrorCode.LOAD_ENDED, "a player got no seat: " + cause.sentence());
            }
            // A saturated node drops frames, or starts no games. The wait shows in the number of packets.
            retries.add(lastRequest);
        }

        @Override
        public void onDisconnected(final Player player, final RefusalCode code, final String sentence)
        {
            disconnects.merge(code, 1, Integer::sum);
        }

        @Override
        public void onClosed(final Player player, final Refusal cause)
        {
            throw new CodedException(ErrorCode.LOAD_ENDED, "a player was logged out: " + cause.sentence());
        }
    }
}
