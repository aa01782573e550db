/**
 * The status of a process for operators: its counters, and an HTTP page that shows them.
 * <p>
 * Any thread may increment counters. The page has threads of its own, which only read; it accepts no commands.
 */
package io.muster.node.status;
