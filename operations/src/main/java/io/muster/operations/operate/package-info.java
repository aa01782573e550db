/**
 * Operations: changes of a running cluster that operators request. The log records each of them, with its progress and
 * its result.
 * <p>
 * Everything runs on the calling thread, but the reports of an {@code OperationExecutor}.
 */
package io.muster.operations.operate;
