/**
 * The common parts of all commands of {@code ./muster}: their interface and list, ranges of options, and the {@code
 * --json} file. Used by the thread that runs the command.
 */
package io.muster.console.command;
