package io.muster.failover.shared;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.failover.operate.Operator;
import io.muster.node.disk.DurableFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

@OnSharedCluster
class ScraperStatusTest
{
    @Test
    void shouldRaiseNoFalseAlertWithTheTokenAlone(final SharedCluster cluster, @TempDir final Path folder)
        throws IOException
    {
        final Operator operator = cluster.operator;
        final Path conf = operator.folder().resolve("data/conf");
        DurableFiles.writeSecret(folder.resolve("status.token"), Files.readString(conf.resolve("status.token")));
        final ObjectNode hosts = (ObjectNode)JSON.readTree(conf.resolve("hosts.json").toFile());
        Files.writeString(folder.resolve("hosts.json"),
            hosts.put("statusTokenFile", folder.resolve("status.token").toString()).toString());

        final String status = operator.run("status --hosts " + folder.resolve("hosts.json"));

        assertTrue(status.contains("\nUnknown: ") && status.contains(" leads."), status);
        assertFalse(status.contains("is in service") || status.contains(" is down"), status);
    }
}
