/** The commands {@code log}, {@code replay} and {@code bench replay}. Each runs on the console's main thread. */
package io.muster.console.replay;
