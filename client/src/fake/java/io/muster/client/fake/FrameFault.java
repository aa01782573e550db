package io.muster.client.fake;

/** The fault that a fake session node applies to the next frame of a kind. */
public enum FrameFault
{
    /** Closes the connection without handling the frame. */
    CUT_BEFORE,

    /** Handles the frame, and closes the connection before sending anything. */
    CUT_AFTER,

    /** Drops the frame. */
    IGNORE,

    /** Only replies with MASTER_UNAVAILABLE. */
    UNAVAILABLE
}
