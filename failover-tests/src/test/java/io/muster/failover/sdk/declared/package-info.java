/** The property test of typed games: it generates declarations, changes and faults, and checks each SDK's state. */
package io.muster.failover.sdk.declared;
