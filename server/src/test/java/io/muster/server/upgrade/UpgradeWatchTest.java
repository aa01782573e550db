package io.muster.server.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.node.alert.AlertKind;
import io.muster.node.alert.NodeAlerts;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import static io.muster.node.text.PlainJson.JSON;
import static io.muster.server.upgrade.HealthyDay.MINUTES;
import static io.muster.server.upgrade.HealthyDay.UNHEALTHY_MINUTES_MAX;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The test is the clock: each check is a minute. */
class UpgradeWatchTest implements UpgradeWatch.UpgradedServer
{
    private final ObjectNode state = JSON.createObjectNode();
    private final List<String> steps = new ArrayList<>();

    @TempDir
    private Path data;
    private NodeAlerts alerts;
    private UpgradeWatch watch;
    private boolean isFinal;
    private boolean hasStore = true;
    private boolean canBackUp = true;

    @BeforeEach
    void beHealthy()
    {
        state.putArray("processes").add(1).add(2).add(3).add(4).add(5);
        raise("MusterFull", false);
        start();
    }

    @Test
    void shouldBackUpAndFinalizeAfterAHealthyDay()
    {
        assertEquals("finalizes by itself after 24 h of healthy running", fact());
        run(MINUTES - 1);
        assertEquals(List.of(), steps);
        assertEquals("", alert());

        run(MINUTES);

        assertEquals(List.of("backup", "finalize"), steps);
        assertEquals("", alert());
        assertNull(fact());
        watch.close();
        assertEquals(0, data.toFile().list().length);
    }

    @Test
    void shouldContinueTheDayAfterAStopWhateverTheClockSays() throws IOException
    {
        run(1_000);
        watch.close();
        Files.setLastModifiedTime(data.resolve("upgrade-since"), FileTime.fromMillis(0));
        start();

        assertEquals("", alert());
        assertFinalizesAfter(MINUTES - 1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = { true, false })
    void shouldBeginTheDayAgainAfterACrash(final boolean isKilled)
    {
        run(1_000);
        watch.close();
        start();
        if (!isKilled)
        {
            watch.onFailure();
            watch.close();
        }
        start();

        assertEquals("Its healthy day began again after a crash or a kill of the server.", alert());
        assertFinalizesAfter(MINUTES);
        assertEquals("", alert());
    }

    @ParameterizedTest
    @ValueSource(strings = { "0.5.9 1439 0 \n", "The upgrade can be finalized since the time of this file.\n", "" })
    void shouldNotCountTheTimeOfAnotherBuild(final String text) throws IOException
    {
        Files.writeString(data.resolve("upgrade-since"), text);
        start();

        assertEquals("", alert());
        assertFinalizesAfter(MINUTES);
    }

    @Test
    void shouldOnlyLeaveOutAShortProblem()
    {
        run(MINUTES - 1);
        raise("MusterBackupOld", true);
        run(UNHEALTHY_MINUTES_MAX);
        raise("MusterFull", false);

        assertEquals("", alert());
        assertFinalizesAfter(1);
    }

    @Test
    void shouldBeginTheDayAgainAfterProblemsThatAddUpAcrossARestart()
    {
        run(1_000);
        raise("MusterStoreAway", true);
        run(UNHEALTHY_MINUTES_MAX);
        watch.close();
        start();
        raise("MusterUp", false);
        run(1);
        raise("MusterFull", false);

        assertEquals("Its healthy day began again after MusterUp.", alert());
        assertFinalizesAfter(MINUTES);
    }

    @Test
    void shouldNotFinalizeWithoutABackupAndRetryEachHour()
    {
        canBackUp = false;
        run(MINUTES + UpgradeWatch.RETRY_MINUTES);
        assertEquals(List.of("backup", "backup"), steps);
        assertEquals("The server retries each hour: the disk is full", alert());

        canBackUp = true;
        assertFinalizesAfter(UpgradeWatch.RETRY_MINUTES);
    }

    @Test
    void shouldOnlyAlertWithAnotherDatabaseOrAFurtherNodeUntilAnOperatorFinalizes()
    {
        hasStore = false;
        run(2 * MINUTES);
        assertEquals("The server does not finalize by itself, since its backups lack a database.", alert());

        hasStore = true;
        state.withArray("processes").add(6);
        run(2 * MINUTES);
        assertEquals("The server does not finalize by itself, since the cluster has further nodes.", alert());

        isFinal = true;
        run(1);
        assertEquals("", alert());
        assertEquals(List.of(), steps);
    }

    private void assertFinalizesAfter(final int minutes)
    {
        run(minutes - 1);
        assertFalse(isFinal);
        run(1);
        assertTrue(isFinal);
    }

    private void start()
    {
        alerts = new NodeAlerts();
        watch = new UpgradeWatch(this, alerts, data);
        watch.open();
    }

    private void run(final int minutes)
    {
        for (int minute = 0; minute < minutes; minute++)
        {
            watch.check();
        }
    }

    private void raise(final String name, final boolean isCritical)
    {
        state.putArray("alerts").addObject().put("name", name).put("isCritical", isCritical);
    }

    private String alert()
    {
        return alerts.text(AlertKind.UPGRADE_UNFINISHED).orElse("");
    }

    private Object fact()
    {
        final Map<String, Object> status = new HashMap<>();
        alerts.addTo(status);
        return status.get(NodeAlerts.FACT_KEY + AlertKind.UPGRADE_FACT);
    }

    @Override
    public boolean isFinal()
    {
        return isFinal;
    }

    @Override
    public boolean hasStoreInBackups()
    {
        return hasStore;
    }

    @Override
    public JsonNode state()
    {
        return state;
    }

    @Override
    public Path backUp()
    {
        steps.add("backup");
        if (!canBackUp)
        {
            throw new IllegalStateException("the disk is full");
        }
        return data;
    }

    @Override
    public void finalizeUpgrade()
    {
        steps.add("finalize");
        isFinal = true;
    }
}
