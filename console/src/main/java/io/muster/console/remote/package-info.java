/**
 * Commands that list or remove records and manage tokens, and the admin API that {@code up} starts.
 * <p>
 * Each command runs on the console's main thread.
 */
package io.muster.console.remote;
