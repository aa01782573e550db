/** {@code muster new}: writes the project of a new game from templates. Owned by the command's thread. */
package io.muster.console.create;
