/** Writes the project of a new game, and the types of a game for its clients. Owned by the command's thread. */
package io.muster.console.create;
