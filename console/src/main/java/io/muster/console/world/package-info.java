/** The commands {@code account} and {@code store}. Each runs on the console's main thread. */
package io.muster.console.world;
