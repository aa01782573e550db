/**
 * The master's part of friends: a copy of the blocks of accounts that are online, and presence. The store has the
 * friends and the blocks. All of it begins at feature level 5.
 * <p>
 * The engine's thread owns everything. The master sends no presence; session nodes read it from any replica.
 */
package io.muster.master.engine.friend;
