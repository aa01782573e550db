package io.muster.failover.operate;

import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.sdk.Driver;
import io.muster.failover.sdk.GodotProject;
import io.muster.failover.sdk.Scenario;
import io.muster.failover.sdk.Sdks;
import io.muster.failover.shared.TavernJar;
import io.muster.operations.local.PortBlock;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

/** The scenarios of all SDKs, and those about pauses and scenes, in the real Godot. */
@Tag("engines")
class GodotScenariosIT
{
    private final PortBlock ports = PortBlock.claim();
    @TempDir
    private Path folder;
    private Driver driver;

    @AfterEach
    void stop()
    {
        CloseHelper.closeAll(driver, new Operator(folder)::downIfUp, ports);
    }

    @TestFactory
    Stream<DynamicTest> shouldPlayEachScenario() throws IOException
    {
        final Operator operator = new Operator(folder);
        final Path jar = TavernJar.writeTo(folder);
        final GodotProject godot = GodotProject.prepare(folder, jar);
        final Set<String> uncalled = godot.traceCalls();
        // EngineSdksIT and GodotServerIT call these.
        uncalled.removeIf((method) -> method.contains("engine_server"));
        operator.up(ports, SdkScenariosIT.SETTINGS, jar, TavernJar.writeSquareTo(folder), SampleCopies.writeTo(folder));
        driver = godot.driver("scenario_driver", Sdks.webSocketUrl(operator.cluster()));

        final Stream<DynamicTest> scenarios = Stream
            .concat(Scenario.all().stream(), Scenario.of(GodotProject.SOURCE.resolve("test/scenarios.txt")).stream())
            .filter((it) -> it.isFor(driver.name()))
            .map((it) -> dynamicTest(it.title(), () -> it.play(List.of(driver), operator)));
        return Stream.concat(scenarios, Stream.of(dynamicTest("Each public method is called", () ->
        {
            assertTrue(uncalled.removeAll(Set.of(driver.execute("called").split(" "))));
            assertEquals(Set.of(), uncalled);
        })));
    }
}
