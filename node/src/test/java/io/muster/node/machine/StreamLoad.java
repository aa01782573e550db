package io.muster.node.machine;

import io.aeron.ExclusivePublication;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.muster.node.AeronFixture;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.ArrayList;
import java.util.List;

/**
 * A process that opens streams until there is no space for another one, and then fills the buffers of all. For {@link
 * ContainerTest}, which runs it with little shared memory.
 */
final class StreamLoad
{
    private static final int MESSAGE_BYTES = 1024;

    private StreamLoad()
    {
    }

    public static void main(final String[] args)
    {
        try (AeronFixture node = new AeronFixture())
        {
            final List<Subscription> subscriptions = new ArrayList<>();
            final List<ExclusivePublication> publications = new ArrayList<>();
            try
            {
                while (true)
                {
                    final int streamId = publications.size();
                    subscriptions.add(node.aeron.addSubscription("aeron:ipc", streamId));
                    publications.add(node.aeron.addExclusivePublication("aeron:ipc", streamId));
                }
            }
            catch (final RegistrationException ex)
            {
                System.out.println("refused " + ex.errorCode() + " after " + publications.size());
            }
            final long bytes = 4L * node.settings.termBytes;
            for (int i = 0; i < publications.size(); i++)
            {
                fill(publications.get(i), subscriptions.get(i), bytes);
            }
            System.out.println("filled " + publications.size() + ", failures " + node.failures);
        }
    }

    private static void fill(final ExclusivePublication publication, final Subscription subscription, final long bytes)
    {
        final UnsafeBuffer message = new UnsafeBuffer(new byte[MESSAGE_BYTES]);
        while (publication.position() < bytes)
        {
            publication.offer(message);
            subscription.poll((buffer, offset, length, header) -> {}, 10);
        }
    }
}
