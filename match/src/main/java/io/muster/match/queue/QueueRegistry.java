package io.muster.match.queue;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.QueueChangedDecoder;
import io.muster.codecs.QueuePartDecoder;
import io.muster.codecs.QueueState;
import io.muster.codecs.match.QueueRoute;
import io.muster.match.json.JsonDocument;
import io.muster.match.language.QueueDefinition;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The queues that the master has published. Definitions are fetched one at a time, so that they never fill the node's
 * outbox.
 */
public final class QueueRegistry
{
    private final Map<Long, QueueRoute> routes = new TreeMap<>();
    private final Map<Long, Integer> fetchedVersions = new HashMap<>();
    private final List<MatchQueue> queues = new ArrayList<>();
    private final ByteArrayOutputStream parts = new ByteArrayOutputStream();
    private final QueueHost host;
    private final Consumer<String> warnings;
    private boolean isFetching;

    public QueueRegistry(final QueueHost host, final Consumer<String> warnings)
    {
        this.host = host;
        this.warnings = warnings;
    }

    public List<MatchQueue> all()
    {
        return queues;
    }

    /** Returns a queue whose definition has arrived, or null. */
    public MatchQueue get(final long name)
    {
        for (int i = 0; i < queues.size(); i++)
        {
            if (queues.get(i).route.queue == name)
            {
                return queues.get(i);
            }
        }
        return null;
    }

    /** Returns the version of a queue, even of a deleted one, or 0. */
    public int versionOf(final long name)
    {
        return routes.containsKey(name) ? routes.get(name).version : 0;
    }

    public void on(final QueueChangedDecoder event)
    {
        final QueueRoute route = routes.computeIfAbsent(event.queue(), (name) -> new QueueRoute());
        route.decode(event);
        final MatchQueue queue = get(route.queue);
        if (route.state == QueueState.DELETED)
        {
            fetchedVersions.remove(route.queue);
        }
        if (queue != null && (route.state == QueueState.DELETED || route.version != queue.version))
        {
            queue.close();
            queues.remove(queue);
        }
        fetchNext();
    }

    private void fetchNext()
    {
        for (final QueueRoute route : routes.values())
        {
            if (!isFetching && route.state != QueueState.DELETED && fetchedVersions.getOrDefault(route.queue,
                0) != route.version)
            {
                isFetching = true;
                host.commands.readQueue(route.queue);
            }
        }
    }

    public void on(final QueuePartDecoder event)
    {
        final byte[] part = new byte[event.partLength()];
        event.getPart(part, 0, part.length);
        parts.writeBytes(part);
        if (event.isLast() == BooleanType.TRUE)
        {
            if (routes.get(event.queue()).state != QueueState.DELETED)
            {
                load(routes.get(event.queue()));
            }
            parts.reset();
            isFetching = false;
            fetchNext();
        }
    }

    /** A newer build may have accepted a definition that this one cannot read. The other queues go on. */
    private void load(final QueueRoute route)
    {
        fetchedVersions.put(route.queue, route.version);
        try
        {
            queues.add(new MatchQueue(host, route, route.version,
                read(new JsonDocument("queue " + Keyword.text(route.queue), parts.toByteArray()))));
        }
        catch (final CodedException ex)
        {
            warnings.accept(ex.getMessage());
        }
    }

    /** Reads the definition of a queue, which must name its game. */
    public static QueueDefinition read(final JsonDocument document)
    {
        final QueueDefinition definition = new QueueDefinition(document);
        document.root().require(!definition.game.isEmpty(), "a queue needs a game");
        return definition;
    }

    /**
     * Returns the keyword of a queue's name.
     *
     * @throws CodedException if it is none.
     */
    public static long nameOf(final String name)
    {
        if (!Keyword.isKeyword(name))
        {
            throw ErrorCode.OPTION_INVALID.exception(
                "the name of a queue has 1 to 12 of a-z, 0-9 and -, unlike '" + name + "'");
        }
        return Keyword.of(name);
    }

    public void clear()
    {
        queues.forEach(MatchQueue::close);
        queues.clear();
        routes.clear();
        fetchedVersions.clear();
        parts.reset();
        isFetching = false;
    }
}
