/**
 * Addresses on both sides of a load balancer: those at which players reach this node, and those of players behind a
 * trusted proxy.
 * <p>
 * Neither receives nor sends messages of the schema. {@link io.muster.session.address.ProxyHeaderHandler} belongs to
 * the event loop of its connection; all event loops share the
 * {@link io.muster.session.address.UnlistedProxyWatch}; the other classes are immutable.
 */
package io.muster.session.address;
