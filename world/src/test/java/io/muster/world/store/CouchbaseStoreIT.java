package io.muster.world.store;

import io.muster.world.couchbase.MockBucket;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

/** The contract of the store, on the mock of Couchbase. */
@Tag("databases")
class CouchbaseStoreIT extends StoreContract
{
    private MockBucket bucket;

    @BeforeAll
    void startMock() throws Exception
    {
        bucket = new MockBucket();
    }

    @AfterAll
    void stopMock()
    {
        CloseHelper.closeAll(store, otherNode, bucket);
    }

    @Override
    Store openNode()
    {
        return open(bucket.url(), MockBucket.PASSWORD);
    }
}
