/**
 * Running instances: their seats, the inputs of their players, and outputs until they are acknowledged.
 * <pre>
 *   SeatInput ──> SeatTraffic ──> InputQueue ──tick──> Game
 *                    │                                  │ GameActions
 *                    └── Seat ── UnackedOutputs <───────┘
 *                                    └──> PlayPublisher ──> TickOutputs, SeatAttached, SeatRefused
 * </pre>
 * Reports changes of instances and seats to the master, by {@link io.muster.game.instance.MasterPublisher}. One worker
 * thread owns every object here. No class uses Aeron, time is a parameter, and packets and ticks cause no allocation.
 */
package io.muster.game.instance;
