/**
 * Calls of services, and the work that they leave behind. Read {@code ServiceCall} first;
 * {@code docs/internals/services.md} has the design.
 * <p>
 * The agent's thread owns all state. Other threads come in through {@link io.muster.world.link.AgentTasks}, which must
 * also adopt each future of another thread before a step follows it.
 */
package io.muster.world.service;
