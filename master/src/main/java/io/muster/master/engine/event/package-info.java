/**
 * Writers of all events, one class for each kind of receiver: any node, session nodes, game nodes. All events go into
 * outboxes and into the digest through one method. The engine's thread owns everything here. Nothing here makes
 * decisions: the state has already changed.
 */
package io.muster.master.engine.event;
