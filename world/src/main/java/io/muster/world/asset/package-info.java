/**
 * Tradable assets, and the changes of balances that games and players must learn of. The agent's thread passes the
 * messages in, and any thread may reply. The package keeps no copy of a balance or of the master's table.
 */
package io.muster.world.asset;
