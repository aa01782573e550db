/**
 * Resolves host names without making the media driver or an agent wait for DNS.
 * <pre>
 *   media driver ──> DriverNameResolver ──> HostAddresses ──> a thread for each running lookup ──> the system
 * </pre>
 * Any thread may request an address. Only the threads of the lookups call the resolver of the operating system.
 */
package io.muster.node.name;
