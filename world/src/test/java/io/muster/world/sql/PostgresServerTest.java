package io.muster.world.sql;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.ssl.DefaultJavaSSLFactory;

import java.sql.SQLException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class PostgresServerTest
{
    @ParameterizedTest
    @CsvSource({
        "postgres://db/game?user=ada, postgresql://db/game?user=ada",
        "postgres://r&d@db/game, postgresql://db/game?user=r%26d",
        "postgres://a+b%40c@db:6543/game?sslmode=require, postgresql://db:6543/game?user=a%2Bb%40c&sslmode=require",
        "jdbc:postgresql://ada@[::1]/game, postgresql://[::1]/game?user=ada" })
    void shouldReadTheUrlsOfHostingServices(final String given, final String read)
    {
        assertEquals(read, DatabaseUrl.parse("store.url", given).toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "postgres://ada:hunter2@db/game", "postgres://ada@db/game?password=hunter2", "postgres://ada:hunter2/x@db/game",
        "postgres://localhost/game?ssl-verify=true", "postgres://localhost/game?tls=true",
        "postgres://localhost/game?sslmode=require&tlsSkipVerify=false" })
    void shouldRefuseAPasswordAndAnUnknownParameterOfTls(final String url)
    {
        final CodedException error =
            assertThrows(CodedException.class, () -> DatabaseUrl.parse("store.url", url).doubt());

        assertEquals(ErrorCode.DATABASE_URL_INVALID, error.error());
        assertFalse(error.report().contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "useSSL=false", "sslcompression=0&sslmode=require", "tls=true&sslmode=verify-full" })
    void shouldOnlyWarnOfAnUnknownParameterOfTlsThatWeakensNothing(final String parameters)
    {
        final String doubt = DatabaseUrl.parse("store.url", "postgresql://db/game?" + parameters).doubt().orElseThrow();

        assertTrue(doubt.endsWith("ignores, " + parameters.split("=")[0]), doubt);
    }

    @Test
    void shouldUnderstandOtherSpellingsAndWarnOfUnknownParameters()
    {
        final DatabaseUrl url = DatabaseUrl.parse(
            "store.url", "postgres://ada@db/game?sslMode=verify-full&connect_timeout=7&pgbouncer=true");

        final PGSimpleDataSource source = (PGSimpleDataSource)new PostgresServer(url).dataSource(() -> "");

        assertEquals(List.of("verify-full", 7, "primary"),
            List.of(source.getSslMode(), source.getConnectTimeout(), source.getTargetServerType()));
        assertTrue(url.doubt().orElseThrow().endsWith("ignores, pgbouncer"));
    }

    @Test
    void shouldNameTheParameterForACertificateThatIsNotTrusted()
    {
        final SQLException error = new SQLException("SSL error", "08006", new SSLHandshakeException("PKIX"));

        assertTrue(SqlErrors.of(DatabaseUrl.parse("store.url", "postgres://ada@db/game"), error, false).getMessage()
            .endsWith("with sslrootcert"));
    }

    @Test
    void shouldVerifyByTheAuthoritiesOfTheSystem()
    {
        final PGSimpleDataSource source = (PGSimpleDataSource)new PostgresServer(
            DatabaseUrl.parse("store.url", "postgres://ada@db/game?sslrootcert=system")).dataSource(() -> "");

        assertEquals(List.of("verify-full", DefaultJavaSSLFactory.class.getName()),
            List.of(source.getSslMode(), source.getSslfactory()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "db:5432/game | verify-full", "db/game?sslmode=require | verify-full", "localhost,db/game | verify-full",
        "127.0.0.1.example.com/game | verify-full", "db/game?sslmode=verify-ca | verify-ca",
        "db/game?sslmode=require&sslrootcert=ca.pem | require", "db/game?sslmode=disable | disable",
        "127.0.0.1:5432,[::1]/game |", "localhost/game?sslmode=require | require" })
    void shouldVerifyEachServerOnAnotherMachine(final String rest, final String mode)
    {
        assertEquals(mode, ((PGSimpleDataSource)new PostgresServer(DatabaseUrl.parse("store.url", "postgres://" + rest))
            .dataSource(() -> "")).getSslMode());
    }
}
