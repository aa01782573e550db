package io.muster.failover.operate;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.muster.build.FirstStart;
import io.muster.client.account.Credential;
import io.muster.codecs.world.SlotTable;
import io.muster.failover.node.TestCluster;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.operations.cluster.world.Requester;
import io.muster.operations.cluster.world.WorldCalls;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import io.muster.operations.local.PortBlock;
import io.muster.operations.local.ProcessKind;
import io.muster.operations.operate.OperationClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** {@code store add-shard} on a cluster of {@code up}, while its executor and a world node die. */
@Tag("operators")
class AddShardIT
{
    private static final int ACCOUNTS = 8;

    @AutoClose
    private final PortBlock ports = PortBlock.claim();
    private final List<Long> accounts = new ArrayList<>();
    private Operator operator;

    @BeforeEach
    void start(@TempDir(cleanup = CleanupMode.ON_SUCCESS) final Path folder)
    {
        operator = new Operator(folder);
        FirstStart.run(() -> operator.up(ports));
        try (TestCluster players = new TestCluster(operator.cluster()))
        {
            IntStream.range(0, ACCOUNTS).forEach((i) -> accounts.add(
                players.login("owner" + i, Credential.device(Credential.newDeviceSecret())).player().account().id()));
        }
        accounts.forEach((id) -> operator.run("account grant " + id + " coins=7 --key order-" + id));
    }

    @AfterEach
    void stop()
    {
        operator.downIfUp();
    }

    @Test
    void shouldContinueAnAdditionAndKeepEveryBalance()
    {
        final LocalCluster cluster = operator.cluster();
        final OperationClient operations = new OperationClient(cluster);
        final LocalNode first = cluster.node(ProcessKind.WORLD, 1);
        operator.expectError(4, ErrorCode.SHARD_REFUSED.code(), "store add-shard sqlite:../elsewhere.db --yes");

        // An executor that takes two steps, and never reports again.
        final long id = new WorldCalls(() -> cluster, operations)
            .shardAddition(JsonNodeFactory.instance.objectNode(), new Requester("ada", "via=cli", "key")).begin().id();
        cluster.command(first, "/store/add-shard", "{\"url\": \"sqlite:store-1.db\"}".getBytes(StandardCharsets.UTF_8));
        assertFalse(cluster.command(first, "/store/move-slots").orElseThrow().contains("\"slotsLeft\":0"));
        operator.expectError(4, ErrorCode.OPERATION_RUNNING.code(), "store add-shard --yes");
        Await.until(Operator.COMMAND_S, () -> "a pause", () -> operations.find(id).state().equals("paused"));
        cluster.kill(first);

        assertTrue(operator.run("store add-shard --resume op-" + id).contains("shard 1 is added"));
        assertEquals("resume add-shard op-" + id, operations.find("kind=start", 1).getFirst().text("parameters"));
        assertEquals(SlotTable.SLOTS / 2, operations.find(id).number("done"));
        operator.awaitReady();
        operator.awaitApi();
        assertTrue(operator.runRemote("store add-shard --yes").contains("shard 2 is added"));

        for (final long account : accounts)
        {
            assertTrue(operator.run("account grant " + account + " coins=7 --key order-" + account)
                .contains("nothing was changed. Now: 7 coins"));
        }
        final String status = operator.run("store status --audit");
        assertTrue(status.matches("(?s).*store-2.db.*coins +56 +0 +56\n.*"), status);
    }
}
