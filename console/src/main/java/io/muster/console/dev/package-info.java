/**
 * The command {@code muster dev}: builds a game project after each change, and runs it with its page. Everything here
 * runs on the thread of the command.
 */
package io.muster.console.dev;
