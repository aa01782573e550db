/** Limits on rates, for all processes. Any thread may use a rule; a limit with keys needs one thread at a time. */
package io.muster.node.limit;
