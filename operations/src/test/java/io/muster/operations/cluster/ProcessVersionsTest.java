package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.operations.cluster.ProcessVersions.ProcessVersion;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ProcessVersionsTest
{
    @Test
    void shouldNameTheReleaseOfEachProcessAndThoseThatAreLeft()
    {
        final JsonNode page = new ProcessVersions(7,
            List.of(new ProcessVersion("master-0", "0.6.0-SNAPSHOT", 8), new ProcessVersion("master-1", "", 0)),
            List.of(new ProcessVersion("game-1", "0.5.2", 7), new ProcessVersion("game-2", "1.10.2", 9))).json();

        assertEquals(List.of("0.6", "", "0.5", "1.10"), page.findValuesAsText("release"));
        assertEquals("To be upgraded to 0.6.0-SNAPSHOT: master-1, game-1.", page.path("next").asText());
    }

    @Test
    void shouldNameTheStepForAClusterThatIsNotFinalizedOnTheLastRelease()
    {
        final JsonNode page =
            new ProcessVersions(6, List.of(new ProcessVersion("master-0", "0.5.0", 7)), List.of()).json();

        assertEquals("This release cannot work with it: run ./muster upgrade finalize with release 0.5, " +
            "or stop all processes and start them with this release.", page.path("next").asText());
    }
}
