/**
 * Statistics and explanations of a queue, for a running node and for offline runs. Recording allocates nothing. The
 * pool's thread owns them.
 */
package io.muster.match.report;
