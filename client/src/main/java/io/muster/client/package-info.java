/**
 * The Java SDK for game clients.
 * <pre>
 *   application ──► Player ──► SessionPublisher ──► Connection ══► session node
 *        ▲            ▲                                 │
 *        └ PlayerListener ◄── Player ◄── SessionAdapter ◄┘
 * </pre>
 * A {@link io.muster.client.Client} owns the connections of any number of players and starts no thread. The application
 * calls {@link io.muster.client.Client#poll} in its own loop, which calls the listeners. One thread owns a client, its
 * players and all objects below them. The following player is complete; it moves east until the round ends:
 * <pre>{@code
 * final ClientSettings settings = new ClientSettings();
 * settings.sessionNodes = List.of(SessionNode.of("127.0.0.1:7000"));
 * final UnsafeBuffer east = ...; // An input of the game, at most 1,024 bytes.
 *
 * try (Client client = new Client(settings))
 * {
 *     final Player player = client.player(new PlayerListener()
 *     {
 *         public void onWelcome(final Player player, final boolean resumed)
 *         {
 *             player.create("arena", 0);
 *         }
 *
 *         public void onOutput(final Player player, final Output output)
 *         {
 *             player.input(east, 0, east.capacity());
 *         }
 *
 *         public void onSeatClosed(
 *             final Player player, final long requestSeq, final long instanceId, final LeaveReason reason)
 *         {
 *             player.logout();
 *         }
 *     });
 *     player.login("ada");
 *     while (player.state() != PlayerState.CLOSED)
 *     {
 *         idleStrategy.idle(client.poll(System.nanoTime()));
 *     }
 * }
 * }</pre>
 * Lost connections and session nodes need no code in the application: the player reconnects by itself, and keeps its
 * requests, its seat, its inputs and its outputs. The application only handles refusals, which have a code and a
 * sentence.
 * <p>
 * Receives the messages of the schema from session and master to player, and sends those in the other direction. Never
 * blocks, except to resolve a host name, and allocates nothing for an input, an output or a heartbeat.
 */
package io.muster.client;
