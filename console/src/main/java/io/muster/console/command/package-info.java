/**
 * The common parts of all commands of {@code ./muster}: their interface, ranges of options, the {@code --json} file and
 * progress output. Used by the thread that runs the command; a WaitNotice prints from a thread of its own.
 */
package io.muster.console.command;
