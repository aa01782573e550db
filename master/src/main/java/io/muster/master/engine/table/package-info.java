/**
 * Tables of records: a definition for each kind of record, and a slab with indexes for each table. A new kind of record
 * needs a message in the schema and one directory class that defines its table.
 * <p>
 * The engine's thread owns all tables. A record keeps its slot until it is removed. Definitions are constants.
 */
package io.muster.master.engine.table;
