/**
 * Ratings of players, computed from the results that the master has numbered. The match agent's thread owns them; the
 * file has a writer thread.
 */
package io.muster.match.rating;
