package io.muster.node.play;

/** The session node of a process, as one worker of that process sees it. Only that worker's thread calls it. */
public interface SocketLender
{
    /** True while the session node is so busy that it lends sockets. */
    boolean isLending();

    /** Returns the longest time between two reads of a socket, which is the longest wait of a request. */
    long unreadNsMax();

    /** Takes the socket that is offered for a seat, or returns null. The caller uses it, or gives it back. */
    LentSocket take(long instanceId, long userId);

    /** Ends the reads or the writes of one instance. */
    void endBatch();
}
