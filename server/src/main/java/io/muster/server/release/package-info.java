/**
 * The release of a version of a studio's games, for {@code deploy}, {@code serve} and {@code dev}. It blocks, and runs
 * on the thread of a command or on one of its own.
 */
package io.muster.server.release;
