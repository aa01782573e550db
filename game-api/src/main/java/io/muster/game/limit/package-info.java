/**
 * The limits of an account, which world nodes and rehearsals both apply. Games do not use this package. It has no
 * state, so any thread may call it.
 */
package io.muster.game.limit;
