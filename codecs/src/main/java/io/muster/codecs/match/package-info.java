/**
 * The parts of the matchmaking protocol that all processes must compute alike: attributes, and the routing of tickets.
 * Each object belongs to one thread.
 */
package io.muster.codecs.match;
