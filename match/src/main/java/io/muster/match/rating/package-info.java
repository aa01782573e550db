/**
 * Ratings of players, computed from the results that the master has numbered. Those of visitors are in a file, and
 * those of accounts in the store. The match agent's thread owns them; the file has a writer thread.
 */
package io.muster.match.rating;
