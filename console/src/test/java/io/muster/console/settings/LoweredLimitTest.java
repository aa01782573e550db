package io.muster.console.settings;

import io.muster.operations.cluster.Cluster;
import org.junit.jupiter.api.Test;

import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class LoweredLimitTest
{
    private static Optional<String> warning(final String name, final String value)
    {
        return LoweredLimit.warning(
            name, value, () -> Cluster.arguments().put("users", 1_200).put("instances", 30).put("nodes", 6));
    }

    @Test
    void shouldWarnOfEachLimitBelowTheNumberInUse()
    {
        assertEquals(Optional.of(
            "The cluster has 1,200 users. They stay, but new users are refused while it has 5 or more."),
            warning("master.usersMax", "5"));
        assertTrue(warning("master.instancesMax", "29").isPresent());
        assertTrue(warning("master.nodesMax", "5").isPresent());
    }

    @Test
    void shouldNotWarnOfOtherValues()
    {
        assertEquals(Optional.empty(), warning("master.usersMax", "1200"));
        assertEquals(Optional.empty(), warning("master.usersMax", "few"));
        assertEquals(Optional.empty(), warning("master.grace", "1s"));
    }
}
