/** Small parts for any package and any thread: waits, a clock, and the version and the programs of the build. */
package io.muster.node;
