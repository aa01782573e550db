package io.muster.operations.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.muster.operations.cluster.ProcessVersions.ProcessVersion;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class ProcessVersionsTest
{
    @Test
    void shouldTellReleasesApartThatReportTheSameVersion()
    {
        final JsonNode page = new ProcessVersions(4,
            List.of(new ProcessVersion("master-0", "0.4.0-SNAPSHOT", 6), new ProcessVersion("master-1", "", 0)),
            List.of(new ProcessVersion("game-1", "0.1.0-SNAPSHOT", 4),
                new ProcessVersion("game-2", "0.1.0-SNAPSHOT", 5), new ProcessVersion("game-3", "1.10.2", 9))).json();

        assertEquals(List.of("0.4", "", "0.2", "0.3", "1.10"), page.findValuesAsText("release"));
        assertEquals("0.1.0-SNAPSHOT", page.at("/processes/2/version").asText());
    }
}
