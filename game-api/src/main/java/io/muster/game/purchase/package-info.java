/**
 * Purchases in the stores of Apple and Google. A world node verifies them, and hooks of services receive them.
 * The records do not change, so any thread may use them.
 */
package io.muster.game.purchase;
