package io.muster.game.standby;

/**
 * The pairing of an instance with its standby, as one of the two nodes sees it.
 *
 * @param peerId       the other node.
 * @param peerEndpoint at which that node receives packets.
 */
record Pair(long instanceId, long epoch, int peerId, String peerEndpoint)
{
}
