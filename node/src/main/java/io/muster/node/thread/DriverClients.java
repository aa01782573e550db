package io.muster.node.thread;

import io.aeron.CncFileDescriptor;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.AtomicBuffer;
import org.agrona.concurrent.broadcast.BroadcastBufferDescriptor;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;

import java.nio.ByteBuffer;

/**
 * Follows the commands of the media driver's clients and the driver's events for them, in {@code cnc.dat}. Each wakes
 * the threads that have no other work: the driver's executor, and conductors with a thread of their own.
 */
final class DriverClients
{
    private final RingBuffer commands;
    private final AtomicBuffer events;
    private final SleepLimit sleepLimit;
    private final WakeGroup threads;

    private long commandsPosition;
    private long eventsPosition;

    DriverClients(final ByteBuffer driverFile, final SleepLimit sleepLimit, final WakeGroup threads)
    {
        final DirectBuffer metaData = CncFileDescriptor.createMetaDataBuffer(driverFile);
        commands = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(driverFile, metaData));
        events = CncFileDescriptor.createToClientsBuffer(driverFile, metaData);
        this.sleepLimit = sleepLimit;
        this.threads = threads;
    }

    /** Called after each cycle of the driver, on its thread. */
    void poll()
    {
        final long newCommands = commands.consumerPosition();
        final long newEvents = events.getLong(events.capacity() - BroadcastBufferDescriptor.TRAILER_LENGTH +
            BroadcastBufferDescriptor.TAIL_COUNTER_OFFSET);
        if (newCommands != commandsPosition)
        {
            sleepLimit.onCommand();
        }
        if (newCommands != commandsPosition || newEvents != eventsPosition)
        {
            commandsPosition = newCommands;
            eventsPosition = newEvents;
            sleepLimit.onChange();
            threads.wakeOthers(null);
        }
    }
}
