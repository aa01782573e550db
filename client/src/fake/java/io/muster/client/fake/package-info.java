/**
 * Fake session nodes, master and games on real loopback sockets. They run in the thread of the test, follow the schema,
 * and can produce the errors that the SDK must survive and the ledgers must detect.
 */
package io.muster.client.fake;
