package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.NewClusterLimits;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The limits of a cluster of {@code up}, their memory check, and the warning of a table that fills. */
@OnSharedCluster
class LimitsTest
{
    @Test
    void shouldHaveTheLimitsOfThePackagesAndRefuseALimitBeyondTheMemory(final SharedCluster cluster) throws IOException
    {
        final String inForce = cluster.operator.run("settings list");
        final List<String> packaged =
            Files.readAllLines(Path.of(System.getProperty("muster.root"), "deploy/conf/master.conf"));

        NewClusterLimits.VALUES.forEach((name, value) ->
        {
            assertTrue(Pattern.compile(name + " +" + value + " ").matcher(inForce).find(), inForce);
            assertTrue(packaged.contains(name + " = " + value), name);
        });
        final Operator.CommandOutput refused = cluster.operator.execute("settings set master.usersMax 60000000");
        assertTrue(refused.hasError(ErrorCode.VALUE_REFUSED) && refused.err().contains("(master-0)"), refused::err);
    }

    @Test
    void shouldWarnOfAFullTableHereAndThroughTheApi(final SharedCluster cluster)
    {
        final Operator operator = cluster.operator;
        final Predicate<String> warns =
            Pattern.compile("The table users is \\d+00 % full.* master.usersMax").asPredicate();
        cluster.players.login("ann");
        assertFalse(operator.run("status").contains("The table"));

        operator.run("settings set master.usersMax 1 --yes");
        try
        {
            Await.until(Operator.COMMAND_S, () -> "the warning", () -> warns.test(operator.run("status")));
            assertTrue(warns.test(operator.runRemote("status")));
        }
        finally
        {
            operator.run("settings set master.usersMax 10000");
        }
    }
}
