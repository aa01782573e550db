package io.muster.failover.shared;

import io.muster.failover.operate.KeyFileSteps;
import io.muster.failover.operate.Operator;
import io.muster.node.key.Encryption;
import io.muster.operations.local.LocalCluster;
import io.muster.operations.local.LocalNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A cluster whose log began without encryption turns it on, promotes a follower and turns it off, under play. */
@OnSharedCluster
@Tag("operators")
class EncryptionTest
{
    @Test
    void shouldLoseNothingWhileEncryptionIsTurnedOnAndOff(final SharedCluster cluster) throws IOException
    {
        final Operator operator = cluster.operator;
        final LocalCluster nodes = operator.cluster();
        final String secret = Files.readString(nodes.clusterKeyFile());
        operator.whilePlayersPlay(() ->
        {
            try
            {
                KeyFileSteps.take(nodes, secret, Encryption.ACCEPT, Encryption.SEND, Encryption.REQUIRE);

                assertTrue(operator.run("status").contains("Traffic: encryption = require on all nodes"));
                final LocalNode follower = operator.follower();
                assertTrue(operator.run("promote " + follower + " --wait 2m --timeout 2m --yes")
                    .contains(follower + " leads (term "));
                assertEquals(follower.name(), nodes.awaitLeader().name());
            }
            finally
            {
                KeyFileSteps.take(nodes, secret, Encryption.SEND, Encryption.ACCEPT, Encryption.OFF);
            }
        });

        assertFalse(operator.run("status").contains("Traffic:"));
    }
}
