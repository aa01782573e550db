/** The commands that find, list or remove records, and manage tokens. Each runs on the console's main thread. */
package io.muster.console.remote;
