/**
 * The errors that operators see, each with a code, a meaning and an exit status. Immutable, so any thread may use them.
 */
package io.muster.node.error;
