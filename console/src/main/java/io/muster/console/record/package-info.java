/**
 * Records the terminal output of a command as an animated SVG, for the pages of this repository and for bug reports.
 * Owned by the console's main thread.
 */
package io.muster.console.record;
