/** {@code muster log} and {@code muster replay} on the files of a real cluster. */
package io.muster.failover.replay;
