package io.muster.world.stream;

import io.muster.node.Await;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.WebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.kinesis.KinesisClient;
import software.amazon.awssdk.services.kinesis.model.ProvisionedThroughputExceededException;
import software.amazon.awssdk.services.kinesis.model.PutRecordsRequestEntry;
import software.amazon.awssdk.services.kinesis.model.PutRecordsResultEntry;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Puts events into a stream of Amazon Kinesis. Kinesis keeps no order within a request, and may refuse any part of it.
 * So all events of a call that have the same key form one record of JSON lines. A refused record can then be repeated
 * alone, and no later event of its key is under way.
 */
final class KinesisSink implements EventSink
{
    /** The limit of Kinesis for a request. The shipper's batches are far below its limits of bytes. */
    private static final int RECORDS_MAX = 500;

    /** Requests in a row that store nothing, after which the call fails. */
    private static final int STALLS_MAX = 6;
    private static final long PAUSE_MS = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final KinesisClient client;
    private final String stream;
    private final String region;

    /** @param endpoint null for that of the region. */
    KinesisSink(final String stream, final String region, final URI endpoint, final AwsCredentialsProvider credentials)
    {
        this.stream = stream;
        this.region = region;

        // Kinesis understands both forms, and its stand-ins for development only JSON.
        System.setProperty(SdkSystemSetting.CBOR_ENABLED.property(), "false");
        client = KinesisClient.builder()
            .region(Region.of(region))
            .endpointOverride(endpoint)
            .credentialsProvider(credentials)
            .defaultsMode(DefaultsMode.STANDARD)
            .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(TIMEOUT))
            .overrideConfiguration((it) -> it.retryStrategy(AwsRetryStrategy.doNotRetry()).apiCallTimeout(TIMEOUT))
            .build();
    }

    /** Returns the one source that the operator has chosen, so that no other service is ever asked. */
    static AwsCredentialsProvider credentialsOf(final StreamSettings.KinesisCredentials source)
    {
        return switch (source)
        {
            case ENVIRONMENT -> EnvironmentVariableCredentialsProvider.create();
            case PROFILE -> ProfileCredentialsProvider.create();
            case WEB_IDENTITY -> WebIdentityTokenFileCredentialsProvider.create();
            case CONTAINER -> ContainerCredentialsProvider.builder().build();
            case INSTANCE -> InstanceProfileCredentialsProvider.create();
        };
    }

    @Override
    public String name()
    {
        return "kinesis";
    }

    @Override
    public String target()
    {
        return stream + " in " + region;
    }

    @Override
    public int send(final List<String> events) throws IOException
    {
        final Map<String, StringBuilder> byKey = new LinkedHashMap<>();
        for (final String event : events)
        {
            final String key = CloudEvent.JSON.readTree(event).path("partitionkey").asText();
            byKey.computeIfAbsent(key, (same) -> new StringBuilder()).append(event).append('\n');
        }

        final List<PutRecordsRequestEntry> records = byKey.entrySet().stream().map((it) -> PutRecordsRequestEntry
            .builder().partitionKey(it.getKey()).data(SdkBytes.fromUtf8String(it.getValue().toString())).build())
            .toList();
        try
        {
            for (int first = 0; first < records.size(); first += RECORDS_MAX)
            {
                putAll(records.subList(first, Math.min(records.size(), first + RECORDS_MAX)));
            }
            return events.size();
        }
        catch (final SdkException ex)
        {
            throw new IOException(ex.getMessage(), ex);
        }
    }

    private void putAll(final List<PutRecordsRequestEntry> records) throws IOException
    {
        List<PutRecordsRequestEntry> left = records;
        int stalls = 0;
        while (true)
        {
            final List<PutRecordsResultEntry> results = put(left);
            if (results.size() != left.size())
            {
                throw new IOException("the reply has " + results.size() + " results for " + left.size() + " records");
            }

            final List<PutRecordsRequestEntry> refused =
                IntStream.range(0, left.size()).filter((i) -> results.get(i).errorCode() != null)
                    .mapToObj(left::get).toList();
            if (refused.isEmpty())
            {
                return;
            }

            stalls = refused.size() < left.size() ? 0 : stalls + 1;
            if (stalls == STALLS_MAX)
            {
                throw new IOException("Kinesis refuses records with " + results.get(0).errorCode());
            }

            left = refused;
            Await.delay(PAUSE_MS << stalls);
        }
    }

    /** Returns a result for each record. A throttled request is like a request of which all records are refused. */
    private List<PutRecordsResultEntry> put(final List<PutRecordsRequestEntry> records)
    {
        try
        {
            return client.putRecords((request) -> request.streamName(stream).records(records)).records();
        }
        catch (final ProvisionedThroughputExceededException ex)
        {
            return Collections.nCopies(
                records.size(), PutRecordsResultEntry.builder().errorCode(ex.getClass().getSimpleName()).build());
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
