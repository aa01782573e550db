package io.muster.operations.operate.node;

import org.junit.jupiter.api.Test;

import java.time.Duration;

import static org.junit.jupiter.api.Assertions.assertEquals;

class RollPlanTest
{
    /** Another console continues the roll with the text in the log. */
    @Test
    void shouldBeReadFromItsText()
    {
        final RollPlan plan =
            new RollPlan("master,game-1", "0.4.0", "default", Duration.ofSeconds(5), Duration.ofMinutes(3), 1_234);
        assertEquals(plan, RollPlan.parse(plan.text()));

        final RollPlan sameBuild =
            new RollPlan("all", null, null, Duration.ZERO, Duration.ofMinutes(3), 1_234);
        assertEquals(sameBuild, RollPlan.parse(sameBuild.text()));
    }
}
