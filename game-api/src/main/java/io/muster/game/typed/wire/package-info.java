/**
 * The wire format of typed games, for games and for clients; docs/reference/typed-wire.md describes it. Each object
 * belongs to the thread that has created it.
 */
package io.muster.game.typed.wire;
