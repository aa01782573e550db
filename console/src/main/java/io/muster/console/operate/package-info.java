/**
 * Operations: changes of a running cluster that operators request. The log records each of them, with its progress and
 * its result. The commands are in the subpackages.
 * <pre>
 *     leader   promote and demote
 *     node     start, stop, restart, replace and roll
 *     watch    drain, and commands that show, watch and cancel operations
 * </pre>
 * Everything runs on the thread of the command, but the reports of an {@code OperationExecutor}.
 */
package io.muster.console.operate;
