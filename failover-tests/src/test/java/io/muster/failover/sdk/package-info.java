/** Plays one list of scenarios with each SDK. Each driver is owned by one thread at a time. */
package io.muster.failover.sdk;
