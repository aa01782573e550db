/**
 * The limits and times that affect results. They are state of the log and are changed by its entries.
 * <p>
 * The engine's thread owns them. Nothing here reads a file: a replica's own settings matter only to the first leader of
 * a new log.
 */
package io.muster.master.engine.settings;
