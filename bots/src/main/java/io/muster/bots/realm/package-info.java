/** Bots for the sample realm, which check its transfers. The thread that runs them owns everything. */
package io.muster.bots.realm;
