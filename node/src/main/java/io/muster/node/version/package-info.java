/**
 * The files of the versions of the games: their names, their places, and their transfer to and from the masters. Any
 * thread may use these classes, which block on the disk and the network.
 */
package io.muster.node.version;
