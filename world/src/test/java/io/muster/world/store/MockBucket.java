package io.muster.world.store;

import com.couchbase.mock.Bucket;
import com.couchbase.mock.BucketConfiguration;
import com.couchbase.mock.CouchbaseMock;
import com.couchbase.mock.memcached.MemcachedServer;
import com.couchbase.mock.memcached.Storage;
import io.muster.world.sql.DatabaseUrl;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An empty bucket in Couchbase's own mock of a server, on free ports of loopback. */
final class MockBucket implements AutoCloseable
{
    static final String PASSWORD = "password";

    private static final String NAME = "game";

    private final CouchbaseMock mock;

    MockBucket() throws IOException, InterruptedException
    {
        final BucketConfiguration bucket = new BucketConfiguration();
        bucket.name = NAME;
        bucket.type = Bucket.BucketType.COUCHBASE;
        bucket.password = PASSWORD;
        bucket.hostname = "127.0.0.1";
        bucket.numNodes = 1;
        bucket.numReplicas = 0;
        bucket.numVBuckets = 16;
        mock = new CouchbaseMock(0, List.of(bucket));
        mock.start();
        mock.waitForStartup();
        server().setCccpEnabled(true);
    }

    /** Returns a URL without durability, since the mock has none. */
    DatabaseUrl url()
    {
        return url("&durability=none");
    }

    /** Names both ports, so that the SDK does not try the default ports. */
    DatabaseUrl url(final String parameters)
    {
        return DatabaseUrl.parse("store.url", "couchbase://127.0.0.1:" + server().getPort() + "=kv,127.0.0.1:" +
            mock.getHttpPort() + "=manager/" + NAME + "?user=Administrator" + parameters);
    }

    /** Returns the server of documents, which can inject faults. */
    MemcachedServer server()
    {
        return mock.getBuckets().get(NAME).getServers()[0];
    }

    /** Returns the text of all documents by their keys. */
    Map<String, String> documents()
    {
        final Map<String, String> documents = new TreeMap<>();
        mock.getBuckets().get(NAME).getMasterItems(Storage.StorageType.CACHE)
            .forEach((it) -> documents.put(it.getKeySpec().key, new String(it.getValue(), StandardCharsets.UTF_8)));
        return documents;
    }

    void put(final String key, final String text)
    {
        mock.getBuckets().get(NAME).storeItem(key, text.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close()
    {
        mock.stop();
    }
}
