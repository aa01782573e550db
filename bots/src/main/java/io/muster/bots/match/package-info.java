/** The tickets of simulated players, and their ledger. The thread of the simulation owns them. */
package io.muster.bots.match;
