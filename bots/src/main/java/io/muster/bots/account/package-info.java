/** The accounts of simulated players, and the check of their coins. Owned by the thread that polls the players. */
package io.muster.bots.account;
