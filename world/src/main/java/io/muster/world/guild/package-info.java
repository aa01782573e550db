/**
 * The part of guilds that is in the store: audit trails, assets and documents. The agent's thread decodes messages,
 * and the store's threads reply. The classes keep no state, so any node may repeat what another has begun.
 */
package io.muster.world.guild;
