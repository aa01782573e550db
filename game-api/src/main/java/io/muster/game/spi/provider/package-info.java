/** Connects {@code io.muster.game.spi} to the runner, on the thread of the caller. No part of the API for authors. */
package io.muster.game.spi.provider;
