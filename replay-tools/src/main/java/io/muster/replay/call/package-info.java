/** Runs a captured call of a service again, without a database, on the caller's thread. */
package io.muster.replay.call;
