/**
 * The handler of {@code FindRecords}. It converts the message into a query, runs it, and writes the records that it
 * finds into a result.
 * <p>
 * The engine's thread owns everything here. Nothing here changes the engine, and only an explanation allocates.
 */
package io.muster.master.engine.findrecords;
