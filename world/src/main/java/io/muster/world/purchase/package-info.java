/**
 * The stores that sell a game's products: their verdicts on receipts, their acknowledgements and their refunds. Each
 * store has threads of its own. The package stores nothing; services keep the purchases.
 */
package io.muster.world.purchase;
