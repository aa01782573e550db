package io.muster.world.couchbase;

import com.couchbase.mock.Bucket;
import com.couchbase.mock.BucketConfiguration;
import com.couchbase.mock.CouchbaseMock;
import com.couchbase.mock.memcached.MemcachedServer;
import com.couchbase.mock.memcached.Storage;
import io.muster.node.Await;
import io.muster.world.sql.DatabaseUrl;
import org.junit.jupiter.api.Assertions;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** An empty bucket in Couchbase's own mock of a server, on free ports of loopback. */
public final class MockBucket implements AutoCloseable
{
    public static final String PASSWORD = "password";

    private static final String NAME = "game";

    private final CouchbaseMock mock;

    public MockBucket() throws IOException, InterruptedException
    {
        this(1);
    }

    /** @param servers 1 or 2. */
    public MockBucket(final int servers) throws IOException, InterruptedException
    {
        final BucketConfiguration bucket = new BucketConfiguration();
        bucket.name = NAME;
        bucket.type = Bucket.BucketType.COUCHBASE;
        bucket.password = PASSWORD;
        bucket.hostname = "127.0.0.1";
        bucket.numNodes = servers;
        bucket.numReplicas = 0;
        bucket.numVBuckets = 16;
        mock = new CouchbaseMock(0, List.of(bucket));
        mock.start();
        mock.waitForStartup();
        final MemcachedServer[] all = mock.getBuckets().get(NAME).getServers();
        Stream.of(all).forEach((server) -> server.setCccpEnabled(true));
        if (servers == 2)
        {
            rename(all[1]);
        }
    }

    /** The servers of the mock share a host and a port of management, so the SDK would take them for one. */
    private static void rename(final MemcachedServer server)
    {
        Assertions.assertDoesNotThrow(() ->
        {
            final Field host = MemcachedServer.class.getDeclaredField("hostname");
            host.setAccessible(true);
            host.set(server, "localhost");
        });
    }

    /** Returns a URL without durability, since the mock has none. */
    public DatabaseUrl url()
    {
        return url("&durability=none");
    }

    /** Names both ports, so that the SDK does not try the default ports. */
    public DatabaseUrl url(final String parameters)
    {
        return DatabaseUrl.parse("store.url", "couchbase://127.0.0.1:" + server().getPort() + "=kv,127.0.0.1:" +
            mock.getHttpPort() + "=manager/" + NAME + "?user=Administrator" + parameters);
    }

    /** Returns the server of documents, which can inject faults. */
    public MemcachedServer server()
    {
        return mock.getBuckets().get(NAME).getServers()[0];
    }

    /** Returns the server that has a key. */
    public MemcachedServer serverOf(final String key)
    {
        final Bucket bucket = mock.getBuckets().get(NAME);
        return bucket.getVBucketInfo()[bucket.getVbIndexForKey(key)].getOwner();
    }

    /** Returns the text of all documents by their keys. */
    public Map<String, String> documents()
    {
        final Map<String, String> documents = new TreeMap<>();
        mock.getBuckets().get(NAME).getMasterItems(Storage.StorageType.CACHE)
            .forEach((it) -> documents.put(it.getKeySpec().key, new String(it.getValue(), StandardCharsets.UTF_8)));
        return documents;
    }

    public void put(final String key, final String text)
    {
        mock.getBuckets().get(NAME).storeItem(key, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close()
    {
        // A server that delays a reply swallows the interrupt by which the mock stops that server.
        for (final MemcachedServer server : mock.getBuckets().get(NAME).getServers())
        {
            Await.until(30, () -> "the mock's server stops", () ->
            {
                server.interrupt();
                return !server.isAlive();
            });
        }
        mock.stop();
    }
}
