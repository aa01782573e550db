/**
 * Calls of services, and the work that they leave behind. {@link io.muster.world.service.Services} is the class to read
 * first, and {@code docs/internals/services.md} has the design. The agent's thread passes the messages in; the steps of
 * a call run on the threads that complete its futures.
 */
package io.muster.world.service;
