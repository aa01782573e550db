package io.muster.session.gateway;

import io.muster.codecs.RefusalCode;
import io.netty.handler.codec.CorruptedFrameException;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.haproxy.HAProxyProtocolException;
import io.netty.handler.codec.http.websocketx.CorruptedWebSocketFrameException;
import io.netty.handler.codec.http.websocketx.WebSocketCloseStatus;
import org.agrona.ErrorHandler;

import java.io.IOException;

/** Separates errors that end the process from those that close one connection. Shared by all event loops. */
final class GatewayErrorHandler
{
    /** Bugs that are reported; later ones are only counted. */
    private static final int BUGS_REPORTED_MAX = 64;

    private final GatewayCounters counters;
    private final ErrorHandler onFailure;
    private final ErrorHandler onBug;

    /**
     * @param counters  counts connections that were closed because of a bug, or for want of memory.
     * @param onFailure ends the process: an event loop cannot continue.
     * @param onBug     receives errors that no player should be able to cause; they close one connection only.
     */
    GatewayErrorHandler(
        final GatewayCounters counters, final ErrorHandler onFailure, final ErrorHandler onBug)
    {
        this.counters = counters;
        this.onFailure = onFailure;
        this.onBug = onBug;
    }

    /** Runs a task of an event loop. Netty would only log a failure, and never run a periodic task again. */
    void attempt(final Runnable task)
    {
        try
        {
            task.run();
        }
        catch (final Throwable thrown)
        {
            onFailure.onError(thrown);
        }
    }

    /**
     * Returns the reason for closing a connection after an error, or NONE if the connection itself has failed. Reports
     * bugs.
     */
    RefusalCode codeOf(final Throwable cause)
    {
        if (cause instanceof TooLongFrameException || cause instanceof CorruptedWebSocketFrameException corrupted &&
            corrupted.closeStatus().code() == WebSocketCloseStatus.MESSAGE_TOO_BIG.code())
        {
            return RefusalCode.FRAME_TOO_LARGE;
        }
        if (cause instanceof CorruptedFrameException || cause instanceof HAProxyProtocolException)
        {
            return RefusalCode.FRAME_MALFORMED;
        }
        if (cause instanceof OutOfMemoryError || cause.getCause() instanceof OutOfMemoryError)
        {
            counters.allocationsFailed.increment();
        }
        else if (!(cause instanceof IOException || cause instanceof DecoderException))
        {
            if (counters.bugs.increment() < BUGS_REPORTED_MAX)
            {
                onBug.onError(cause);
            }
        }
        return RefusalCode.NONE;
    }
}
