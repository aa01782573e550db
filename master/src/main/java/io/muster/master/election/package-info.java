/**
 * Elections on a machine that is slower than the timeouts assume.
 * <p>
 * The consensus module's thread owns everything here, except where a class is shared with the service's thread.
 */
package io.muster.master.election;
