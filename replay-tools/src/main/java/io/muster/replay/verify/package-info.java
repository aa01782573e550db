/** Compares replicas, positions and builds that should be equal. Owned by the tool's only thread. */
package io.muster.replay.verify;
