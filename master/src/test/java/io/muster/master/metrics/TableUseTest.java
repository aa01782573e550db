package io.muster.master.metrics;

import io.muster.codecs.ClusterSetting;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.TableDefinition;
import io.muster.master.engine.table.Tables;
import io.muster.node.status.Counters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class TableUseTest
{
    private final TestLog log = new TestLog(TestLog.SETTINGS.with(ClusterSetting.USERS_MAX, 10));
    private final TableUse use = new TableUse();
    private final EngineMetrics metrics = new EngineMetrics(log.engine(), new Counters(), use);
    private TestNode session;

    @BeforeEach
    void logInSeven()
    {
        log.raiseFeatureLevel(FeatureLevel.NEWEST);
        session = TestNode.session(log, 1).up();
        IntStream.rangeClosed(1, 7).forEach(this::logIn);
    }

    @Test
    void shouldNameATableFrom80PercentOn()
    {
        assertEquals("", use.filling());

        logIn(8);

        assertEquals("users 8 10 master.usersMax", use.filling());
    }

    @Test
    void shouldCountTheRecordsBeyondALoweredLimit()
    {
        final int userBytes = tables().filter((it) -> it.name().equals("users")).toList().get(0).recordBytes();

        assertEquals(0, use.surplusBytes(TestLog.SETTINGS));
        assertEquals(5L * userBytes, use.surplusBytes(TestLog.SETTINGS.with(ClusterSetting.USERS_MAX, 2)));
    }

    @Test
    void shouldWarnOfTheSameTablesAsTheAlertRule() throws IOException
    {
        final String rules = Files.readString(Path.of("../deploy/monitoring/alerts.yml"));
        final String silent = tables().filter((it) -> it.warningPercent() == 0).map(TableDefinition::name).sorted()
            .collect(Collectors.joining("|", "muster_master_records{table!~\"", "\"}"));
        final Stream<String> early = tables()
            .filter((it) -> it.warningPercent() > 0 && it.warningPercent() < TableDefinition.WARNING_PERCENT)
            .map((it) -> it.name() + "\"} / muster_master_records_limit >= " + it.warningPercent() / 100.0);

        assertEquals(List.of(), Stream.concat(Stream.of(silent), early).filter((it) -> !rules.contains(it)).toList(),
            "MusterFull in alerts.yml lacks these parts");
    }

    private Stream<TableDefinition> tables()
    {
        final Tables tables = log.engine().tables();
        return IntStream.range(0, tables.count()).mapToObj((i) -> tables.get(i).definition());
    }

    private void logIn(final int id)
    {
        session.exchange((it) -> it.enter(id, id, "player" + id));
        metrics.update();
    }
}
