/**
 * The work of {@code muster dev}: a server, and a thread that builds the project after each change and restarts the
 * game node.
 */
package io.muster.server.dev;
