package io.muster.failover.operate;

import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.Assumptions;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.MultipartUpload;
import software.amazon.awssdk.services.s3.model.ObjectVersion;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A process of SeaweedFS on loopback and without telemetry, with one versioned bucket with a foreign object. */
final class SeaweedStore implements AutoCloseable
{
    static final String BUCKET = "games";
    static final String FOREIGN = "play/notes.txt";
    static final String KEY_ID = "MUSTERTESTKEYID";
    static final String SECRET = "muster/test+secret";

    private static final String PROGRAM = System.getenv("MUSTER_TEST_SEAWEEDFS");

    private final PortBlock ports = PortBlock.claim();
    private final MusterProcess process;
    private final S3Client client;

    SeaweedStore(final Path folder) throws IOException
    {
        Files.writeString(Files.createDirectories(folder).resolve("s3.json"), ("{'identities':[{'name':'muster'," +
            "'credentials':[{'accessKey':'" + KEY_ID + "','secretKey':'" + SECRET + "'}]," +
            "'actions':['Admin','Read','List','Write']}]}").replace('\'', '"'));
        final List<String> command = new ArrayList<>(List.of(PROGRAM, "server", "-dir=" + folder, "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1", "-master.telemetry=false", "-master.volumeSizeLimitMB=256", "-volume.max=32",
            "-s3", "-s3.config=s3.json"));
        int offset = 0;
        for (final String part : List.of("s3", "master", "volume", "filer"))
        {
            command.add("-" + part + ".port=" + ports.port(offset++));
            command.add("-" + part + ".port.grpc=" + ports.port(offset++));
        }
        // Some releases open further ports unless these flags turn them off, and the others reject the flags.
        final String help = MusterProcess.start(folder, List.of(PROGRAM, "server", "-h")).awaitEnd(60).text();
        List.of("-s3.port.iceberg", "-s3.port.lance").stream().filter(help::contains)
            .forEach((flag) -> command.add(flag + "=0"));
        client = S3Client.builder().region(Region.US_EAST_1).defaultsMode(DefaultsMode.STANDARD).forcePathStyle(true)
            .endpointOverride(URI.create("http://127.0.0.1:" + port()))
            .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(KEY_ID, SECRET)))
            .httpClientBuilder(UrlConnectionHttpClient.builder()).build();
        process = MusterProcess.start(folder, command);
    }

    static void assumeInstalled()
    {
        Assumptions.assumeTrue(PROGRAM != null, "MUSTER_TEST_SEAWEEDFS does not name the program weed");
    }

    void awaitReady()
    {
        awaitSuccess(() -> client.createBucket((it) -> it.bucket(BUCKET)));
        awaitSuccess(() -> client.putBucketVersioning((it) ->
            it.bucket(BUCKET).versioningConfiguration((versions) -> versions.status(BucketVersioningStatus.ENABLED))));
        awaitSuccess(() -> client.putObject((it) -> it.bucket(BUCKET).key(FOREIGN), RequestBody.fromString("mine")));
    }

    private void awaitSuccess(final Runnable request)
    {
        Await.until(Operator.COMMAND_S, process::text, () ->
        {
            try
            {
                request.run();
                return true;
            }
            catch (final SdkException notYet)
            {
                Await.delay(500);
                return false;
            }
        });
    }

    int port()
    {
        return ports.port(0);
    }

    List<String> keysOfAllVersions()
    {
        return client.listObjectVersions((it) -> it.bucket(BUCKET)).versions().stream().map(ObjectVersion::key)
            .toList();
    }

    /** Returns the keys of the uploads that have parts and no end. */
    List<String> openUploads()
    {
        return client.listMultipartUploads((it) -> it.bucket(BUCKET)).uploads().stream().map(MultipartUpload::key)
            .toList();
    }

    @Override
    public void close()
    {
        client.close();
        process.process().destroyForcibly().onExit().join();
        ports.close();
    }
}
