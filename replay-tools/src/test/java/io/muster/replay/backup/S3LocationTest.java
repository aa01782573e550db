package io.muster.replay.backup;

import io.muster.node.disk.DurableFiles;
import io.muster.node.error.CodedException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;

import java.io.IOException;
import java.nio.file.Path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The ways in which operators name a bucket and its credentials. */
class S3LocationTest
{
    @TempDir
    private Path dir;

    @ParameterizedTest
    @CsvSource({
        "s3://bucket, s3://bucket/, ''",
        "S3://bucket/a b/c/, s3://bucket/a b/c/, ''",
        "s3:/bucket/a/2026-12-24T120000Z, s3://bucket/a/, 2026-12-24T120000Z",
        "s3://bucket/2026-12-24T120000Z-1/, s3://bucket/, 2026-12-24T120000Z-1" })
    void shouldSeparateThePrefixFromTheBackup(final String url, final String expected, final String backup)
    {
        final S3Location location = S3Location.of(url, "", "", S3Location.ENVIRONMENT);

        assertEquals(expected + " " + backup, location.url() + " " + location.backup());
    }

    @ParameterizedTest
    @CsvSource({
        "s3://id:hush@bucket/a, '', environment",
        "s3://bucket/a?key=hush, '', environment",
        "s3://bucket/../hush, '', environment",
        "s3://bucket, https://id:hush@127.0.0.1, environment",
        "s3://bucket, hush:9000, environment",
        "s3://bucket, '', id:hush" })
    void shouldRefuseAValueWithoutRepeatingIt(final String url, final String endpoint, final String credentials)
    {
        assertFalse(assertThrows(IllegalArgumentException.class, () -> S3Location.of(url, endpoint, "", credentials))
            .getMessage().contains("hush"));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "AWS_ACCESS_KEY_ID=id\nAWS_SECRET_ACCESS_KEY=hu/sh+=",
        "\uFEFF# keys\r\nexport AWS_ACCESS_KEY_ID='id' \r\nexport AWS_SECRET_ACCESS_KEY=\"hu/sh+=\" # new\r\n",
        "[backups]\naws_access_key_id = id\naws_secret_access_key = hu/sh+=\n",
        "[default]\naws_access_key_id = id\naws_secret_access_key = hu/sh+=\n[other]\naws_access_key_id = other\n" })
    void shouldReadKeysAsPeopleSaveThem(final String text) throws IOException
    {
        assertEquals(AwsBasicCredentials.create("id", "hu/sh+="), keysOf(text));
    }

    @Test
    void shouldRefuseAFileWithoutKeysAndNotRepeatIt()
    {
        final String message = assertThrows(CodedException.class, () -> keysOf("id:hush")).getMessage();

        assertTrue(message.startsWith("M0102") && !message.contains("hush"), message);
    }

    private AwsCredentials keysOf(final String text) throws IOException
    {
        DurableFiles.writeSecret(dir.resolve("keys"), text);
        return S3Credentials.of(dir.resolve("keys").toString()).resolveCredentials();
    }

    @ParameterizedTest
    @ValueSource(longs = { 6L << 30, (80_000L << 20) + 1, 1L << 40 })
    void shouldSendAnyFileInAtMostTenThousandParts(final long bytes)
    {
        assertTrue(S3Bucket.partBytes(bytes) >= 5 << 20 && S3Bucket.partBytes(bytes) * 10_000L >= bytes);
    }
}
