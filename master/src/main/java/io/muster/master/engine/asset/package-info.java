/**
 * The tradable assets, and the reports of changed balances on their way to a user's nodes. Owned by the engine's
 * thread. The master never knows a balance.
 */
package io.muster.master.engine.asset;
