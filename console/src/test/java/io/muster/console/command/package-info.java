/** Tests of the common parts of all commands. */
package io.muster.console.command;
