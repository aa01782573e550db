package io.muster.operations.cluster;

import io.muster.operations.operate.Operation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.concurrent.TimeUnit;

import static io.muster.node.text.PlainJson.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;

class UpgradeFinalizerTest
{
    /** The roll has the id 5, and lasts from hour 100 to hour 102 of the log. */
    @ParameterizedTest
    @CsvSource({
        "6, 103, 127, true",
        "6, 103, 128, false",
        "4, 99, 103, false",
        "6, 101, 103, false",
        "6, 80, 81, true" })
    void shouldJudgeABackupByTheTimeAndTheOrderOfTheLog(
        final long backupId, final long backupHour, final long nowHour, final boolean isRecent)
    {
        assertEquals(isRecent, UpgradeFinalizer.isRecent(
            operation(backupId, backupHour), operation(5, 100), TimeUnit.HOURS.toMillis(nowHour)));
    }

    private static Operation operation(final long id, final long hour)
    {
        return new Operation(JSON.createObjectNode().put("id", id).put("beganMs", TimeUnit.HOURS.toMillis(hour))
            .put("endedMs", TimeUnit.HOURS.toMillis(hour + 2)));
    }
}
