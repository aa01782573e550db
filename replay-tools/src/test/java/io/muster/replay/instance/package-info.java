/** Deterministic and nondeterministic games, replayed from captures that the tests write. */
package io.muster.replay.instance;
