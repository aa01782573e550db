/**
 * The facts about seats and rooms on which all processes must agree. The classes have no state, and any thread may use
 * them.
 */
package io.muster.codecs.seat;
