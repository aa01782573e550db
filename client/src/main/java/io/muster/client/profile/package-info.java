/**
 * The public profiles of accounts. Applications start at {@link io.muster.client.profile.PlayerProfiles}. The thread
 * that polls the client calls everything.
 */
package io.muster.client.profile;
