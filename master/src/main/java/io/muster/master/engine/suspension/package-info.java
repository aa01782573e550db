/**
 * Suspends the instances of a game node whose lease has expired, and resumes them when that node is back. Sends
 * NodeSuspended to session nodes. Owned by the engine's thread.
 */
package io.muster.master.engine.suspension;
