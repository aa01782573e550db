/**
 * The Java SDK for game clients.
 * <pre>
 *   application ──► Player ──► SessionPublisher ──► Connection ══► session node
 *        ▲            ▲                                 │
 *        └ PlayerListener ◄── Player ◄── SessionAdapter ◄┘
 * </pre>
 * A {@link io.muster.client.Client} owns the connections of any number of players and has no loop. The application
 * calls {@link io.muster.client.Client#poll} in its own loop, which calls the listeners. One thread owns a client, its
 * players and all objects below them. The following player is complete; it moves east until the round ends:
 * <pre>{@code
 * import io.muster.client.*;
 * import io.muster.codecs.SeatReason;
 * import io.muster.codecs.samples.ArenaMoveEncoder;
 * import io.muster.codecs.samples.MessageHeaderEncoder;
 * import org.agrona.concurrent.UnsafeBuffer;
 *
 * import java.util.List;
 *
 * public final class EastwardPlayer implements PlayerListener
 * {
 *     private final UnsafeBuffer east =
 *         new UnsafeBuffer(new byte[MessageHeaderEncoder.ENCODED_LENGTH + ArenaMoveEncoder.BLOCK_LENGTH]);
 *
 *     EastwardPlayer()
 *     {
 *         new ArenaMoveEncoder().wrapAndApplyHeader(east, 0, new MessageHeaderEncoder()).dx((byte)1).dy((byte)0);
 *     }
 *
 *     public static void main(final String[] args)
 *     {
 *         final ClientSettings settings = new ClientSettings();
 *         settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:20033")); // session-1 of ./muster up
 *         try (Client client = new Client(settings))
 *         {
 *             final Player player = client.player(new EastwardPlayer());
 *             player.login("ada");
 *             while (player.state() != PlayerState.CLOSED)
 *             {
 *                 if (client.poll(System.nanoTime()) == 0)
 *                 {
 *                     client.await(10);
 *                 }
 *             }
 *         }
 *     }
 *
 *     @Override
 *     public void onWelcome(final Player player, final boolean resumed)
 *     {
 *         if (!resumed)
 *         {
 *             player.rooms().create("arena");
 *         }
 *     }
 *
 *     @Override
 *     public void onOutput(final Player player, final Output output)
 *     {
 *         player.input(east, 0, east.capacity());
 *     }
 *
 *     @Override
 *     public void onSeatClosed(
 *         final Player player, final long requestSeq, final long instanceId, final SeatReason reason,
 *         final String text)
 *     {
 *         player.logout();
 *     }
 * }
 * }</pre>
 * Lost connections and session nodes need no code in the application: the player reconnects by itself, and keeps its
 * requests, its seat, its inputs and its outputs. The application only handles refusals, which have a code and a
 * sentence.
 * <p>
 * Receives the messages of the schema from session and master to player, and sends those in the other direction. Never
 * blocks, and allocates nothing for an input, an output or a heartbeat.
 */
package io.muster.client;
