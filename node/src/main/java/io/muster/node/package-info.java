/** Small parts that all other packages may use: waits, a clock, and the version and the programs of the build. */
package io.muster.node;
