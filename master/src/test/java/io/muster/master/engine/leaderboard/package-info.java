/** Tests of leaderboards in the engine. Owned by the thread of the test. */
package io.muster.master.engine.leaderboard;
