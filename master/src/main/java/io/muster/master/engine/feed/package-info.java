/**
 * The feed: a bounded, replicated queue of messages from the features of the master to those of the world nodes. It
 * begins at feature level 5.
 * <p>
 * The engine's thread owns everything. The feed never decodes the messages that it carries.
 */
package io.muster.master.engine.feed;
