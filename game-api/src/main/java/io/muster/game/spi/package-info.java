/**
 * What the types of {@code io.muster.game} need from the runner, which is built on those types. This package is no part
 * of the API for authors. Any thread may call it.
 */
package io.muster.game.spi;
