/** The confirmations and ids of operations, for the commands in the subpackages and on their thread. */
package io.muster.console.operate;
