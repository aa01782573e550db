/** Requests of services to other systems, by HTTP. A world node sends them after the commit of their call. */
package io.muster.game.web;
