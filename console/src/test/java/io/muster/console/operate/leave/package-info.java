/** Tests of the hook that a supervisor runs before it stops a node. */
package io.muster.console.operate.leave;
