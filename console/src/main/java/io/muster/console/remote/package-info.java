/**
 * Commands that read and change a cluster which may run elsewhere. Without {@code --server} they use the masters that
 * {@code up} has started here, and with it an admin API.
 * <p>
 * Each command runs on the console's main thread.
 */
package io.muster.console.remote;
