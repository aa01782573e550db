/**
 * Lists of rooms: the handler of {@code FindRooms}, which players send and with which session nodes poll watched lists.
 * <p>
 * The engine's thread owns everything here. Nothing here changes the engine or allocates.
 */
package io.muster.master.engine.list;
