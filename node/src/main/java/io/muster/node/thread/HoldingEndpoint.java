package io.muster.node.thread;

/** A socket of the media driver that holds the frames of idle streams, so that they leave together. */
interface HoldingEndpoint
{
    /** Sends the frames that are held. Called when a second begins. */
    void sendHeld();
}
