package io.muster.operations.local;

import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.node.settings.Settings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class GivenSettingsTest
{
    @TempDir
    private Path folder;
    private ClusterPlan plan;

    @BeforeEach
    void plan()
    {
        plan = new ClusterPlan(folder.resolve("data"), folder.resolve("logs"), PortBlock.at(20_000)).capturing();
    }

    @Test
    void shouldWriteEachSettingForTheKindsOfNodeThatHaveIt()
    {
        final String names = "a \"b\",${c} #d";
        new GivenSettings(plan, Map.of(
            "master.lease", "60s", "link.resend", "2s", "node.mtu", "4k", "session.reservedNames", names)).addToPlan();
        new NodeConfigWriter(plan).write();

        for (final NodeSpec spec : plan.nodes())
        {
            final Settings file = Settings.of(spec.config(), Map.of());
            final boolean isMaster = spec.kind() == ProcessKind.MASTER;
            assertEquals(isMaster ? "60s" : "", file.text("master.lease", "", ""), spec.name());
            assertEquals(isMaster ? "" : "2s", file.text("link.resend", "", ""), spec.name());
            assertEquals("4k", file.text("node.mtu", "", ""), spec.name());
            assertEquals(spec.kind() == ProcessKind.SESSION ? names : "", file.text("session.reservedNames", "", ""));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "master.leese, 60s, SETTING_UNKNOWN, did you mean master.lease?",
        "master.lease, 1h, SETTING_OUT_OF_RANGE, master.lease: 1h is not from",
        "master.leaderTimeout, 5s, SETTINGS_CONTRADICT, master.canvassTimeout is at least twice"})
    void shouldRefuseASettingWithTheErrorOfTheNode(
        final String name, final String value, final ErrorCode error, final String text)
    {
        final CodedException refusal = refusal(name, value);

        assertEquals(error, refusal.error());
        assertTrue(refusal.getMessage().contains(text), refusal.getMessage());
    }

    @ParameterizedTest
    @ValueSource(strings = {"node.id", "session.tcpPort", "master.dir", "master.members", "capture.dir"})
    void shouldRefuseASettingThatThePlanDetermines(final String name)
    {
        assertEquals(ErrorCode.OPTION_INVALID, refusal(name, "7").error());
    }

    @Test
    void shouldPassOnTheSettingsOfAnIssuerAndRefuseAHashAboveTheHeap()
    {
        final GivenSettings given = new GivenSettings(plan.storing(), Map.of("accounts.issuers", "google",
            "accounts.issuer.google.audience", "My Game", "accounts.hashMemory", "1g"));

        final CodedException refusal = assertThrows(CodedException.class, given::addToPlan);
        assertTrue(refusal.getMessage().matches("M0113 .* -Xmx\\d+m.*"), refusal::getMessage);
    }

    private CodedException refusal(final String name, final String value)
    {
        return assertThrows(CodedException.class, new GivenSettings(plan, Map.of(name, value))::addToPlan);
    }
}
