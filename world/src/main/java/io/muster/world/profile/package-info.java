/**
 * The public profiles of accounts. The agent's thread decodes the calls of players, and any thread may read profiles.
 */
package io.muster.world.profile;
