/**
 * The part of guilds that is in the store: audit trails, assets and documents. The agent's thread decodes messages,
 * and the store's threads reply. Any node may repeat what another node has begun.
 */
package io.muster.world.guild;
