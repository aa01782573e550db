/** Purchases in the stores of Apple and Google. A world node verifies them, and hooks of services receive them. */
package io.muster.game.purchase;
