/**
 * The deprecated main class of release 022749e, which runs on the main thread of its process. All other types of this
 * package are in the module {@code game-api}.
 */
package io.muster.game;
