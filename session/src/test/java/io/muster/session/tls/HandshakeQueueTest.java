package io.muster.session.tls;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

import static org.junit.jupiter.api.Assertions.assertEquals;

class HandshakeQueueTest
{
    private final List<Runnable> drains = new ArrayList<>();
    private final HandshakeQueue queue = new HandshakeQueue(drains::add);
    private final List<String> computed = new ArrayList<>();

    @Test
    void shouldFinishBegunHandshakesAndThenTakeTheNewest()
    {
        final Executor begun = queue.executorOf(new EmbeddedChannel());
        begun.execute(() -> computed.add("hello"));
        drains.get(0).run();

        connect("old");
        begun.execute(() -> computed.add("finished"));
        connect("new");
        drains.get(1).run();

        assertEquals(List.of("hello", "finished", "new", "old"), computed);
    }

    @Test
    void shouldComputeNothingForAClientThatHasGivenUp()
    {
        connect("patient");
        connect("gone").close();

        drains.forEach(Runnable::run);

        assertEquals(List.of("patient"), computed);
    }

    private EmbeddedChannel connect(final String name)
    {
        final EmbeddedChannel channel = new EmbeddedChannel();
        queue.executorOf(channel).execute(() -> computed.add(name));
        return channel;
    }
}
