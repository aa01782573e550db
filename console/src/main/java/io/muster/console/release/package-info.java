/** The commands that release versions of a studio's games. Each runs on the console's main thread. */
package io.muster.console.release;
