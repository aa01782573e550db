/**
 * Replays the conversations of {@code client/conversations} against the driver of any SDK. The package needs only the
 * JDK and the schema, so that {@code client/conversations/run} can compile it without a build. Owned by the thread of
 * the caller; one more thread reads the lines of the driver.
 */
package io.muster.failover.conversation.runner;
