/**
 * The interface from the types of {@code io.muster.game} to the runner, which is built on them. This package is no part
 * of the API for authors. Any thread may call it.
 */
package io.muster.game.spi;
