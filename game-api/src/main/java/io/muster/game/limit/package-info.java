/**
 * The limits and rules that world nodes and rehearsals both apply. Games do not use this package. Only an index has
 * state; any thread may call the other classes.
 */
package io.muster.game.limit;
