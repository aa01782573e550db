/**
 * The commands that release versions of a studio's games, and the deployments of {@code serve} and {@code dev}. They
 * block, and run on the thread of a command or on one of their own.
 */
package io.muster.server.release;
