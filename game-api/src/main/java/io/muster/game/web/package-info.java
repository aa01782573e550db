/**
 * Requests of services to other systems, by HTTP. A world node sends them after the commit of their call.
 * The records do not change, so any thread may use them.
 */
package io.muster.game.web;
