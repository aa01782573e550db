/**
 * Areas with their layers, the transfers of players between instances, and the journeys of groups. Receives DefineArea
 * from operators; Travel, TravelWithParty and FollowParty from players; RequestTransfer, RequestGroupTransfer,
 * SeatHandedOver and HandOverWaits from game nodes; and CreateForCaller from world nodes. The engine's thread owns
 * everything.
 */
package io.muster.master.engine.area;
