package io.muster.node.capture;

import io.muster.node.status.Counters;
import org.agrona.concurrent.status.AtomicCounter;

/** The counters of a capture. */
final class CaptureCounters
{
    final AtomicCounter messages;
    final AtomicCounter dropped;
    final AtomicCounter batches;
    final AtomicCounter bytes;
    final AtomicCounter filesDropped;
    final AtomicCounter failures;
    final AtomicCounter suspended;

    CaptureCounters(final Counters counters)
    {
        messages = counters.counter("capture_messages_total", "messages captured");
        dropped = counters.counter("capture_dropped_total", "messages lost to a full ring or a suspended capture");
        batches = counters.counter("capture_batches_total", "batches of messages written");
        bytes = counters.counter("capture_bytes_total", "bytes of batches written");
        filesDropped = counters.counter("capture_files_dropped_total", "files deleted to comply with capture.max");
        failures = counters.counter("capture_failures_total", "failed attempts to write capture files");
        suspended = counters.counter("capture_suspended", "1 while the disk is too full, or files cannot be written");
    }
}
