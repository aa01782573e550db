package io.muster.replay.backup;

import io.muster.node.disk.DurableFiles.FileContent;
import io.muster.node.error.ErrorCode;
import io.muster.node.machine.Endpoint;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.DeleteMarkerEntry;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A bucket, reached with the part of the S3 protocol that all stores have. So a request has no checksum but
 * {@code Content-MD5} and is not chunked, all parts but the last have one size, and objects are deleted one by one. At
 * most one part is in memory.
 */
final class S3Bucket implements ObjectStore
{
    /** S3 allows 10,000, and encryption adds a little to a file. */
    private static final int PARTS_MAX = 9_900;
    private static final int ATTEMPTS_MAX = 4;
    private static final int NOT_FOUND = 404;
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(60);
    private static final long CALL_MINUTES_MAX = 15;
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(5);

    private final S3Location location;
    private final String bucket;
    private final String endpoint;
    private final Consumer<String> progress;
    private final List<String> secrets = new ArrayList<>();
    private final S3Client client;

    private long reportedNs = System.nanoTime();
    private long expectedBytes;
    private long transferredBytes;
    private volatile boolean hasVersions;

    /** @throws io.muster.node.error.CodedException CONFIG_MISSING or CONFIG_MALFORMED without usable credentials. */
    S3Bucket(final S3Location location, final Consumer<String> progress)
    {
        this.location = location;
        this.progress = progress;
        bucket = location.bucket();
        endpoint = givenOrVariable(location.endpoint(), "AWS_ENDPOINT_URL_S3", "AWS_ENDPOINT_URL").orElse("");
        if (!endpoint.isEmpty() && !S3Location.isEndpoint(endpoint))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception("AWS_ENDPOINT_URL must have the form https://HOST");
        }
        if (endpoint.startsWith("http:") && !Endpoint.isLoopback(URI.create(endpoint).getHost()))
        {
            throw ErrorCode.CONFIG_MALFORMED.exception("the endpoint of S3 needs https, unless it is on loopback");
        }
        final AwsCredentialsProvider credentials = S3Credentials.of(location.credentials());
        rememberSecrets(credentials);

        // Without a region or a mode of its own, the SDK would ask the metadata service of the machine.
        client = S3Client.builder()
            .region(Region.of(
                givenOrVariable(location.region(), "AWS_REGION", "AWS_DEFAULT_REGION").orElse("us-east-1")))
            .defaultsMode(DefaultsMode.STANDARD)
            .credentialsProvider(credentials)
            .endpointOverride(endpoint.isEmpty() ? null : URI.create(endpoint))
            .forcePathStyle(!endpoint.isEmpty())
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration((it) -> it.chunkedEncodingEnabled(false).expectContinueEnabled(false))
            .httpClientBuilder(
                UrlConnectionHttpClient.builder().connectionTimeout(CONNECT_TIMEOUT).socketTimeout(READ_TIMEOUT))
            .overrideConfiguration((it) -> it.retryStrategy((retries) -> retries.maxAttempts(ATTEMPTS_MAX)))
            .build();
    }

    private static Optional<String> givenOrVariable(final String given, final String... variables)
    {
        return Stream.concat(Stream.of(given), Stream.of(variables).map(System::getenv))
            .filter((value) -> value != null && !value.isBlank()).map(String::strip).findFirst();
    }

    private void rememberSecrets(final AwsCredentialsProvider credentials)
    {
        try
        {
            final AwsCredentials keys = credentials.resolveCredentials();
            secrets.addAll(List.of(keys.secretAccessKey(), keys.accessKeyId()));
            if (keys instanceof AwsSessionCredentials session)
            {
                secrets.add(0, session.sessionToken());
            }
        }
        catch (final SdkException | IllegalStateException | IllegalArgumentException ex)
        {
            throw ErrorCode.CONFIG_MISSING.exception(location.credentials().equals(S3Location.ENVIRONMENT) ?
                "there are no credentials for " + location.url() + "; set AWS_ACCESS_KEY_ID and " +
                "AWS_SECRET_ACCESS_KEY, or name a file with --s3-credentials or server.s3.credentials" :
                "the source " + location.credentials() + " has no credentials: " + ex.getMessage());
        }
    }

    @Override
    public Map<String, StoredObject> list(final Predicate<String> isWanted)
    {
        final Map<String, StoredObject> objects = new HashMap<>();
        final Iterator<ListObjectsV2Response> pages =
            client.listObjectsV2Paginator((it) -> it.bucket(bucket).prefix(location.prefix())).iterator();
        while (pages.hasNext())
        {
            call("list", "", pages::next).contents().forEach((object) ->
            {
                final String key = object.key().substring(location.prefix().length());
                if (isWanted.test(key))
                {
                    objects.put(key, new StoredObject(object.size(), object.lastModified()));
                }
            });
        }
        return objects;
    }

    /** Reads in ranges, so that a broken connection repeats only one of them. */
    @Override
    public InputStream read(final String key, final long bytes)
    {
        return new SequenceInputStream(new Enumeration<InputStream>()
        {
            private long offset;

            @Override
            public boolean hasMoreElements()
            {
                return offset < bytes;
            }

            @Override
            public InputStream nextElement()
            {
                final String range = "bytes=" + offset + "-" + (Math.min(bytes, offset + PART_BYTES) - 1);
                final byte[] part = call("read", key, () -> client.getObjectAsBytes(
                    (it) -> it.bucket(bucket).key(location.prefix() + key).range(range))).asByteArrayUnsafe();
                if (part.length == 0)
                {
                    throw failure("read", key, "the reply is empty");
                }
                offset += part.length;
                report("downloading", key, part.length);
                return new ByteArrayInputStream(part);
            }
        })
        {
            /** The inherited method would download the remaining ranges. */
            @Override
            public void close()
            {
            }
        };
    }

    @Override
    public void put(final String key, final long bytes, final FileContent content) throws IOException
    {
        final Upload upload = new Upload(key, partBytes(bytes));
        content.writeTo(upload);
        upload.finish();
    }

    /** Sends each full part. Closing does not finish the object, since a failed writer closes its stream too. */
    private final class Upload extends OutputStream
    {
        private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
        private final List<CompletedPart> parts = new ArrayList<>();
        private final String key;
        private final String name;
        private final int partBytes;
        private String id;

        Upload(final String key, final int partBytes)
        {
            this.key = key;
            this.partBytes = partBytes;
            name = location.prefix() + key;
        }

        @Override
        public void write(final int value)
        {
            write(new byte[]{ (byte)value }, 0, 1);
        }

        @Override
        public void write(final byte[] bytes, final int offset, final int length)
        {
            for (int done = 0; done < length;)
            {
                if (buffer.size() == partBytes)
                {
                    sendPart();
                }
                final int count = Math.min(length - done, partBytes - buffer.size());
                buffer.write(bytes, offset + done, count);
                done += count;
            }
        }

        private void sendPart()
        {
            if (id == null)
            {
                deleteParts(key);
                id = call("write", key, () -> client.createMultipartUpload((it) -> it.bucket(bucket).key(name)))
                    .uploadId();
            }

            final byte[] part = buffer.toByteArray();
            final int number = parts.size() + 1;
            final String tag = call("write", key, () -> client.uploadPart((it) -> it.bucket(bucket).key(name)
                .uploadId(id).partNumber(number).contentMD5(Md5Utils.md5AsBase64(part)), bodyOf(part))).eTag();
            parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
            buffer.reset();
            report("uploading", key, part.length);
        }

        void finish()
        {
            if (id == null)
            {
                final byte[] all = buffer.toByteArray();
                call("write", key, () -> client.putObject(
                    (it) -> it.bucket(bucket).key(name).contentMD5(Md5Utils.md5AsBase64(all)), bodyOf(all)));
                report("uploading", key, all.length);
                return;
            }

            sendPart();
            call("write", key, () -> client.completeMultipartUpload(
                (it) -> it.bucket(bucket).key(name).uploadId(id).multipartUpload((upload) -> upload.parts(parts))));
        }
    }

    /** Returns the size of the parts of a file. */
    static int partBytes(final long fileBytes)
    {
        return Math.toIntExact(Math.max(PART_BYTES, (fileBytes + PARTS_MAX - 1) / PARTS_MAX));
    }

    private static RequestBody bodyOf(final byte[] bytes)
    {
        return RequestBody.fromContentProvider(
            () -> new ByteArrayInputStream(bytes), bytes.length, "application/octet-stream");
    }

    @Override
    public void expect(final long bytes)
    {
        expectedBytes = bytes;
        transferredBytes = 0;
    }

    private void report(final String verb, final String key, final long bytes)
    {
        transferredBytes += bytes;
        if (System.nanoTime() - reportedNs >= PROGRESS_NS)
        {
            reportedNs = System.nanoTime();
            progress.accept(transferredBytes > expectedBytes ? verb + " " + key : String.format(Locale.ROOT,
                "%s the backup, %,d of %,d MiB", verb, transferredBytes >> 20, expectedBytes >> 20));
        }
    }

    /** Asks for the whole key, since MinIO lists no uploads by a shorter prefix. */
    @Override
    public void deleteParts(final String key)
    {
        final String name = location.prefix() + key;
        ignoringAbsence("delete the parts of", key, () -> client
            .listMultipartUploads((it) -> it.bucket(bucket).prefix(name)).uploads().stream()
            .filter((upload) -> upload.key().equals(name))
            .forEach((upload) ->
                client.abortMultipartUpload((it) -> it.bucket(bucket).key(name).uploadId(upload.uploadId()))));
    }

    @Override
    public void delete(final String key)
    {
        ignoringAbsence("delete", key, () -> hasVersions |= Boolean.TRUE.equals(
            client.deleteObject((it) -> it.bucket(bucket).key(location.prefix() + key)).deleteMarker()));
    }

    /** Removes the markers last, since the object would appear again without them. */
    @Override
    public void purge(final Predicate<String> isWanted)
    {
        if (!hasVersions)
        {
            return;
        }

        final List<ListObjectVersionsResponse> pages = call("list the versions of", "", () ->
            client.listObjectVersionsPaginator((it) -> it.bucket(bucket).prefix(location.prefix())).stream().toList());
        final List<DeleteMarkerEntry> markers = pages.stream().flatMap((it) -> it.deleteMarkers().stream()).toList();
        final Set<String> hidden = markers.stream().filter(DeleteMarkerEntry::isLatest).map(DeleteMarkerEntry::key)
            .filter((name) -> isWanted.test(name.substring(location.prefix().length()))).collect(Collectors.toSet());
        Stream.concat(
            pages.stream().flatMap((it) -> it.versions().stream()).map((it) -> Map.entry(it.key(), it.versionId())),
            markers.stream().map((it) -> Map.entry(it.key(), it.versionId())))
            .filter((it) -> hidden.contains(it.getKey())).forEach((version) ->
            ignoringAbsence("delete the versions of", version.getKey().substring(location.prefix().length()), () ->
            client.deleteObject((it) -> it.bucket(bucket).key(version.getKey()).versionId(version.getValue()))));
    }

    private void ignoringAbsence(final String verb, final String key, final Runnable request)
    {
        call(verb, key, () ->
        {
            try
            {
                request.run();
            }
            catch (final S3Exception ex)
            {
                if (ex.statusCode() != NOT_FOUND)
                {
                    throw ex;
                }
            }
            return null;
        });
    }

    /** Runs a request on a thread of its own, since no timeout of the JDK ends a write that the store does not read. */
    private <T> T call(final String verb, final String key, final Supplier<T> request)
    {
        try
        {
            return CompletableFuture.supplyAsync(request, S3Bucket::inBackground)
                .orTimeout(CALL_MINUTES_MAX, TimeUnit.MINUTES).join();
        }
        catch (final CompletionException ex)
        {
            throw failure(verb, key, reasonOf(ex.getCause()));
        }
    }

    private static void inBackground(final Runnable request)
    {
        final Thread thread = new Thread(request, "s3-request");
        thread.setDaemon(true);
        thread.start();
    }

    private static String reasonOf(final Throwable thrown)
    {
        if (thrown instanceof S3Exception refusal && refusal.awsErrorDetails() != null)
        {
            return Stream.of("status " + refusal.statusCode(), refusal.awsErrorDetails().errorCode(),
                refusal.awsErrorDetails().errorMessage()).filter(Objects::nonNull).collect(Collectors.joining(", "));
        }
        return thrown instanceof TimeoutException ? "no reply within " + CALL_MINUTES_MAX + " minutes" :
            thrown.getCause() != null ? reasonOf(thrown.getCause()) : thrown.toString();
    }

    /** The exception has no cause, since a store may repeat the credentials in its reply. */
    private RuntimeException failure(final String verb, final String key, final String reason)
    {
        String text = reason;
        for (final String secret : secrets)
        {
            text = text.replace(secret, "***");
        }
        return ErrorCode.S3_FAILED.exception("cannot " + verb + " " + location.url() + key + " at " +
            (endpoint.isEmpty() ? "Amazon" : endpoint) + ": " + text.replaceAll("\\p{Cntrl}", " "));
    }

    @Override
    public void close()
    {
        client.close();
    }
}
