/**
 * Workers: threads that own instances, and the rings between them and the game agent.
 * <pre>
 *   game agent ──events, packets──> WorkerChannel ──> MasterAdapter, PlayAdapter ──> instances, on their tick wheels
 *   game agent <──commands, packets── WorkerChannel <── MasterPublisher, PlayPublisher
 * </pre>
 * Handles StartInstance, StopInstance, OfferSeat and VacateSeat from the master, and AttachSeat, DetachSeat, SeatInput
 * and SeatAck from players, which the game agent has validated. A worker's thread owns its instances and shares only
 * the channel with other threads. It never uses Aeron and never blocks.
 */
package io.muster.game.worker;
