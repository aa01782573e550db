/**
 * Owners that many players share, such as a guild's bank or a lot of an auction house. A {@code Call} of a service asks
 * them, reads them and searches for them. Each object belongs to the thread of its call.
 */
package io.muster.game.shared;
