/**
 * The read API for web sites: public data as JSON over HTTP. One event loop owns the connections, the rates and the
 * cache. Reads complete on the threads of the agent and of the databases, and share no state there.
 */
package io.muster.world.web;
