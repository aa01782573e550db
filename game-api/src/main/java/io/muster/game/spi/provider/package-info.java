/** Connects {@code io.muster.game.spi} to the runner. This package is no part of the API for authors. */
package io.muster.game.spi.provider;
