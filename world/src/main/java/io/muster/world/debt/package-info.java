/**
 * Assets that an account is owed and cannot take yet. The agent's thread starts the rounds that pay them, and the rest
 * runs on the threads of the store. Any node may repeat what another node has begun.
 */
package io.muster.world.debt;
