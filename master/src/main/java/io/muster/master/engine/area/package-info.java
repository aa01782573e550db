/**
 * Areas with their layers, and the transfers of players between instances. Receives DefineArea from operators, Travel
 * from players, and RequestTransfer and SeatHandedOver from game nodes. The engine's thread owns everything.
 */
package io.muster.master.engine.area;
