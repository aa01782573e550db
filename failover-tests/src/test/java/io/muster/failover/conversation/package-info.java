/**
 * The tests that replay the conversations with each SDK, and the driver of the Java SDK. Owned by the thread of the
 * test, or the main thread of the driver's process.
 */
package io.muster.failover.conversation;
