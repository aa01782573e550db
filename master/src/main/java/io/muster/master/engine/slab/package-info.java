/**
 * Memory of the directories: records of equal size at fixed slots.
 * <p>
 * The engine's thread owns it. Nothing here interprets a record.
 */
package io.muster.master.engine.slab;
