/** The limits of the list of crashed instances, which game nodes and the master share. Any thread may read them. */
package io.muster.codecs.crash;
