package io.muster.master.engine.snapshot;

import org.agrona.DirectBuffer;

/** The receiver of a snapshot's records. */
@FunctionalInterface
public interface SnapshotSink
{
    /**
     * Receives one record of at most {@link SnapshotWriter#RECORD_BYTES_MAX} bytes. The buffer is reused for the
     * next one.
     *
     * @param buffer that contains the record, message header first.
     * @param offset of the record in the buffer.
     * @param length of the record in bytes.
     */
    void record(DirectBuffer buffer, int offset, int length);
}
