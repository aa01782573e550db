/**
 * The queues of a match node: their tickets, proposals and load. Nothing here is durable, since session nodes offer
 * their tickets again. The match agent's thread owns everything.
 */
package io.muster.match.queue;
