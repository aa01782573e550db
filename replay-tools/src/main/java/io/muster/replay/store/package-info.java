/**
 * The command {@code store copy}, which carries the databases of stopped world nodes from SQLite to PostgreSQL. It runs
 * on the thread of the command, and talks to no node.
 */
package io.muster.replay.store;
