/**
 * The first start on data of a feature level below the floor, after all processes were stopped.
 * <p>
 * Each replica copies its files before it joins. The leader then raises the level by one entry of the log, and accepts
 * nodes only after that. So a kill at any moment leaves either the old level, and the next start repeats these steps,
 * or the new level. Nothing is converted while a replica of an earlier release runs.
 * <p>
 * Each class names its thread.
 */
package io.muster.master.conversion;
