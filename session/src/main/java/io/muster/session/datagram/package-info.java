/**
 * The datagrams of players, over UDP and WebTransport.
 * <pre>
 *   socket <─> DatagramPort <─> (WebTransportServer) <─> DatagramLoop <─> PlayerDatagrams <─> PlayerConnection
 * </pre>
 * One event loop of the gateway owns the port and QUIC. Each {@link io.muster.session.datagram.DatagramLoop} and its
 * players belong to the event loop that has their connections.
 */
package io.muster.session.datagram;
