/** The annotation processor of typed games. The compiler's thread owns everything. */
package io.muster.game.typed.processor;
