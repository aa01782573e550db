package io.muster.world.couchbase;

import com.couchbase.client.core.msg.kv.DurabilityLevel;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.world.sql.DatabaseUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class CouchbaseUrlTest
{
    @Test
    void shouldWaitForReplicasAndTheDiskByDefault()
    {
        assertEquals(new CouchbaseUrl("couchbases://db", "game", "_default", "_default", "a@b",
            DurabilityLevel.MAJORITY_AND_PERSIST_TO_ACTIVE), parse("couchbase://db/game?user=a%40b"));
    }

    @Test
    void shouldLeaveOtherParametersToTheSdk()
    {
        assertEquals(new CouchbaseUrl(
            "couchbases://a,b?security.trustCertificate=/ca.pem", "g", "eu", "store", "u", DurabilityLevel.MAJORITY),
            parse("couchbases://a,b/g?durability=majority&security.trustCertificate=/ca.pem&user=u&collection=eu.store")
        );
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        couchbase://localhost,127.0.0.1:7=kv/g?user=u     | couchbase://localhost,127.0.0.1:7=kv
        couchbase://localhost,10.0.0.1/g?user=u           | couchbases://localhost,10.0.0.1
        couchbase://127.0.0.1.example.com/g?user=u        | couchbases://127.0.0.1.example.com
        couchbase://db/g?security.enableTls=false&user=u  | couchbase://db?security.enableTls=false
        couchbases://localhost/g?user=u                   | couchbases://localhost
        """)
    void shouldUseTlsBeyondLoopback(final String url, final String connectionString)
    {
        assertEquals(connectionString, parse(url).connectionString());
    }

    @ParameterizedTest
    @ValueSource(strings = { "", "?user=", "?user=%z", "?user=u&durability=most", "?user=u&collection=store" })
    void shouldRefuseWrongParameters(final String parameters)
    {
        assertEquals(ErrorCode.DATABASE_URL_INVALID,
            assertThrows(CodedException.class, () -> parse("couchbase://db/game" + parameters)).error());
    }

    private static CouchbaseUrl parse(final String url)
    {
        return CouchbaseUrl.of(DatabaseUrl.parse("store.url", url));
    }
}
