/** Guilds as a player sees them: {@link io.muster.client.guild.PlayerGuild}. The polling thread owns everything. */
package io.muster.client.guild;
