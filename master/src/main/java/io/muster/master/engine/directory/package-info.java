/**
 * The directories of nodes, users, instances and game types. Commands change and read them.
 * <p>
 * The engine's thread owns them. A new record gets the lowest free slot. Its table adds it to every index and removes
 * it from every index. Hash tables are only used for lookups. Iteration is in slot order or in an order given by the
 * records' fields, so a restored directory behaves like the original. Only growth allocates memory. A directory throws
 * an exception if a handler has not refused an invalid change.
 */
package io.muster.master.engine.directory;
