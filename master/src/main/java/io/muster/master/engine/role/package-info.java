/**
 * The roles of nodes: one class for each {@code NodeKind}, with everything that is specific to it.
 * <p>
 * The engine's thread owns them. Commands use a node's role and never compare kinds.
 */
package io.muster.master.engine.role;
