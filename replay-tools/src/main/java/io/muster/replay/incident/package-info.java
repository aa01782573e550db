/**
 * {@code muster replay extract}: a part of a log in one small file, which a unit test can replay.
 * Owned by the tool's only thread.
 */
package io.muster.replay.incident;
