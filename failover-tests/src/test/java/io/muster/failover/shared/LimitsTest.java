package io.muster.failover.shared;

import io.muster.failover.operate.Operator;
import io.muster.node.Await;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.util.function.Predicate;
import java.util.regex.Pattern;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The limits of a cluster of {@code up}, their memory check, and the warning of a table that fills. */
@OnSharedCluster
class LimitsTest
{
    @Test
    void shouldHaveTheDefaultLimitsAndRefuseALimitBeyondTheMemory(final SharedCluster cluster)
    {
        final String inForce = cluster.operator.run("settings list");

        assertTrue(Pattern.compile("master.scoresMax +2000000 ").matcher(inForce).find(), inForce);
        assertTrue(Pattern.compile("master.partiesMax +250000 ").matcher(inForce).find(), inForce);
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
