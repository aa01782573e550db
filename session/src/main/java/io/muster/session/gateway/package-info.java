/**
 * The gateway between the sockets of players and the session agent. The agent receives complete and checked messages.
 * <pre>
 *   socket ──> TcpMessageHandler, WebSocketMessageHandler ──> GatewayEventLoop ──> FrameFilter ──> ring ──> agent
 *   socket <── Connection <── ConnectionWriter <── GatewayEventLoop <── ring <── agent
 * </pre>
 * Receives frames of players and messages of the agent, and sends {@code SessionHeartbeat}, {@code Refused} and
 * {@code Closing} itself. Each event loop owns its {@link io.muster.session.gateway.GatewayEventLoop} and the objects
 * of that loop; shared objects are documented as such. While a connection is lent, a worker reads and writes it through
 * {@link io.muster.session.gateway.WorkerSockets}.
 * <p>
 * The gateway protects players from each other: it checks rates, sizes, deadlines and idle times before anything is
 * stored, and disconnects a player that does not read. It never decides about users, and never allocates per packet,
 * apart from Netty itself. It waits only for a worker that is inside a read or a write of a lent socket.
 */
package io.muster.session.gateway;
