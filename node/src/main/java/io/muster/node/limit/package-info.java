/** Limits on rates, for all processes. */
package io.muster.node.limit;
