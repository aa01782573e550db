/**
 * The handlers of all commands. They receive CommandBatch and the commands in it, and send events. The engine's thread
 * owns them. Every handler first checks, then changes the state, then sends. Nothing may fail after a change.
 */
package io.muster.master.engine.command;
