package io.muster.failover.operate;

import com.exceptionfactory.jagged.x25519.X25519KeyPairGenerator;
import io.muster.failover.MusterProcess;
import io.muster.node.Await;
import io.muster.node.disk.DurableFiles;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.PortBlock;
import io.muster.replay.restore.AsideDirectories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.KeyPair;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The backups of a server in SeaweedFS. */
@Tag("operators")
@Tag("server")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class S3BackupIT
{
    private static final String URL = "s3://" + SeaweedStore.BUCKET + "/play";
    /** An upload ends in the second part of the large database. */
    private static final long CUT_BYTES = 10 << 20;

    @TempDir
    private Path folder;

    @Test
    void shouldRepeatACutUploadAndRestoreOnAMachineThatHasNothing() throws Exception
    {
        SeaweedStore.assumeInstalled();
        try (PortBlock ports = PortBlock.claim();
            SeaweedStore store = new SeaweedStore(folder.resolve("seaweed"));
            CuttingRelay relay = new CuttingRelay(store.port());
            OperatedServer server = new OperatedServer(folder))
        {
            final Operator operator = server.operator;
            final KeyPair keys = new X25519KeyPairGenerator().generateKeyPair();
            DurableFiles.writeSecret(folder.resolve("backup.key"), keys.getPrivate() + "\n");
            final String s3 = " --s3-endpoint " + relay.url() + " --s3-credentials s3.keys --s3-recipient " +
                keys.getPublic() + " --s3-identity backup.key";
            final HeroAccount hero = new HeroAccount(operator);
            writeKeys(SeaweedStore.SECRET);
            addALargeDatabase(operator.data());
            relay.cutAfter(CUT_BYTES);
            store.awaitReady();
            final String uploading = "--first-port " + ports.port(0) +
                " --set server.backupsKept=1 --set server.s3.url=" + URL + " --set server.s3.endpoint=" + relay.url() +
                " --set server.s3.credentials=s3.keys --set server.s3.recipient=" + keys.getPublic();
            server.start(uploading + " --set server.backupInterval=15s").awaitReady();
            final long cheaterId = new HeroAccount(operator).id();
            hero.earnACoin();

            Await.until(Operator.COMMAND_S, server::log, () -> server.log().contains("M1240"));
            Await.until(Operator.COMMAND_S, server::log, () -> isAlerting(operator));
            assertEquals(1, store.openUploads().size());
            operator.expectError(3, "M0351", "backup verify " + URL + " --s3-credentials s3.keys" +
                " --s3-endpoint http://127.0.0.1:" + store.port());

            // The upload after the next one is of a backup that began after the coin.
            relay.cutAfter(Long.MAX_VALUE);
            Await.until(Operator.COMMAND_S, server::log, () -> server.log().split("Uploaded s3:").length > 2);
            Await.until(Operator.COMMAND_S, server::log, () -> !isAlerting(operator));
            assertFalse(operator.run("status").contains("MusterBackupsLocal"));
            server.down();
            assertFalse(server.log().contains(SeaweedStore.SECRET) || server.log().contains(SeaweedStore.KEY_ID));
            operator.run("backup upload data/backups --keep 1 --to " + URL + s3);
            expectOneBackup(store);

            server.start("--first-port " + ports.port(0)).awaitReady();
            assertTrue(operator.run("status").contains("MusterBackupsLocal"));
            server.down();

            // No backup is due, so only the stop brings the ban into the bucket.
            server.start(uploading).awaitReady();
            operator.run("account ban " + cheaterId + " --reason cheats --yes");
            server.down();

            FileTrees.delete(operator.data());
            final String restored = operator.run("restore " + URL + " --into data --members 0=127.0.0.1:" +
                ports.port(0) + s3);
            assertTrue(restored.contains("Lacks     the settings and the secrets"), restored);
            assertFalse(Files.exists(operator.data().resolve("download.partial")));
            final Path expired = Files.createDirectory(operator.data().resolve("store.before-1000000000000"));
            Files.setLastModifiedTime(Files.createFile(expired.resolve(AsideDirectories.NOTICE)),
                FileTime.fromMillis(0));
            server.start("--first-port " + ports.port(0)).awaitReady();
            Await.until(Operator.COMMAND_S, server::log, () -> !Files.exists(expired));
            assertEquals(1, hero.coins());
            assertTrue(operator.run("account show " + cheaterId + " --json").contains("\"banned\""), server::log);
            assertTrue(server.log().contains("lacked 1 change"), server::log);
            assertEquals(List.of(), List.copyOf(relay.newHeaders));

            writeKeys("wrong");
            assertTrue(operator.expectError(3, "M1240", "backup status --to " + URL + s3).contains("status 403"));
        }
    }

    private static boolean isAlerting(final Operator operator)
    {
        return operator.execute("status --json").out().contains("MusterUploadFailed");
    }

    private static void expectOneBackup(final SeaweedStore store)
    {
        final List<String> keys = store.keysOfAllVersions();
        assertEquals(List.of(), store.openUploads());
        assertTrue(keys.contains(SeaweedStore.FOREIGN), keys::toString);
        assertTrue(keys.stream().anyMatch((key) -> key.endsWith("Z/store/large.db.gz.age")), keys::toString);
        assertEquals(1, keys.stream().filter((key) -> key.startsWith("play/2") && !key.endsWith("/"))
            .map((key) -> key.split("/")[1]).distinct().count(), keys::toString);
    }

    private void writeKeys(final String secret) throws IOException
    {
        DurableFiles.writeSecret(folder.resolve("s3.keys"),
            "aws_access_key_id = " + SeaweedStore.KEY_ID + "\naws_secret_access_key = " + secret + "\n");
    }

    /** A backup has each database in the directory of the store. */
    private static void addALargeDatabase(final Path data) throws IOException, SQLException
    {
        final Path file = Files.createDirectories(data.resolve("store")).resolve("large.db");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
            Statement statement = connection.createStatement())
        {
            statement.execute("CREATE TABLE noise AS SELECT randomblob(12 << 20)");
        }
    }

    /** One socket of the test stands for both the store and the metadata service. */
    @Test
    void shouldAskNobodyWithoutCredentials() throws IOException
    {
        try (ServerSocketChannel listener = ServerSocketChannel.open())
        {
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0)).configureBlocking(false);
            final String address = "http://127.0.0.1:" + listener.socket().getLocalPort();

            final MusterProcess run = MusterProcess.start(folder, MusterProcess.inShell(
                "unset AWS_ACCESS_KEY_ID AWS_SECRET_ACCESS_KEY && export AWS_EC2_METADATA_SERVICE_ENDPOINT=" + address,
                "backup", "status", "--to", URL, "--s3-endpoint", address)).awaitEnd(Operator.COMMAND_S);

            assertTrue(run.err().startsWith("muster: M0101 there are no credentials"), run::text);
            assertNull(listener.accept());
        }
    }
}
