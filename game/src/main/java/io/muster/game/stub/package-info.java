/** Writes the source code with which clients call the services of a jar, for each SDK, on a command's thread. */
package io.muster.game.stub;
