/**
 * The parts of the protocol of world nodes that all processes must compute alike: slots, and the limits of the store.
 * Each object belongs to one thread.
 */
package io.muster.codecs.world;
