/**
 * The hook that a supervisor runs before it stops the process of a node. It needs only the settings file of that node.
 * Everything runs on the console's main thread.
 */
package io.muster.console.operate.leave;
