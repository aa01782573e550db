/** The commands for areas, and the one that plays the sample realm. The thread of the command owns everything. */
package io.muster.console.area;
