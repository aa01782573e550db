/**
 * The handlers of the commands about nodes, users and instances, and their deadlines. They notify the features. The
 * engine's thread owns them. Every handler first checks, then changes the state, then sends. Nothing may fail after a
 * change.
 */
package io.muster.master.engine.command;
