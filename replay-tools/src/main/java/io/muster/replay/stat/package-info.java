/** {@code muster log stat}: summarizes a log in numbers and as a plot. Owned by the tool's only thread. */
package io.muster.replay.stat;
