/**
 * The log of a node, for operators.
 * <p>
 * Any thread may print an event. A thread of Log4j formats and writes it.
 */
package io.muster.node.log;
