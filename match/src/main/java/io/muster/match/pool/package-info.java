/**
 * The waiting tickets of a queue, and the search for matches among them. One thread owns a pool. It reads no clock, so
 * the same tickets at the same times give the same matches.
 */
package io.muster.match.pool;
