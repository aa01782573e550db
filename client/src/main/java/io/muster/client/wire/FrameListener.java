package io.muster.client.wire;

import org.agrona.DirectBuffer;

/**
 * Receives every frame of one player before the SDK handles it, for recorders and ledgers. Buffers are valid during the
 * call only.
 */
public interface FrameListener
{
    /**
     * A message was written to the send buffer.
     *
     * @param templateId of the message.
     * @param seq        its requestSeq, queryId, inputSeq or outputSeq; 0 if it has none.
     * @param nowNs      time of this cycle.
     */
    void onSent(int templateId, long seq, long nowNs);

    /**
     * A valid message was received.
     *
     * @param templateId of the message.
     * @param frame      exactly the message, header first.
     * @param nowNs      time of this cycle.
     */
    void onReceived(int templateId, DirectBuffer frame, long nowNs);
}
