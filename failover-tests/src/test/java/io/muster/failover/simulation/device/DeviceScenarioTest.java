package io.muster.failover.simulation.device;

import io.muster.codecs.RefusalCode;
import io.muster.failover.simulation.node.SimulatedSessionNode;
import io.muster.failover.simulation.store.StoreFeature;
import io.muster.failover.simulation.world.SimulatedWorld;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.function.Consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

class DeviceScenarioTest
{
    private final DeviceFeature devices = new DeviceFeature();
    private final SimulatedWorld world = SimulatedWorld.scripted(1, new StoreFeature(), devices);
    private final SimulatedDevice phone = devices.phone;
    private final SimulatedDevice desktop = devices.desktop;

    @ParameterizedTest
    @ValueSource(strings = { "its key", "an expired key", "the key of a removed user" })
    void shouldKeepTheNewerLoginWhenAPhoneWakesWith(final String proof)
    {
        assertEquals(RefusalCode.NONE, resultOf(phone, phone::start));
        phone.sleep();
        if (proof.contains("expired"))
        {
            phone.expireKey();
        }
        world.await("Removed", 600_000, () -> !proof.contains("removed") || world.checker().model().users().stream()
            .noneMatch((it) -> it.name().startsWith("owner")), "the user stays");
        assertEquals(RefusalCode.NONE, resultOf(desktop, desktop::start));

        assertEquals(RefusalCode.USER_MOVED, resultOf(phone, phone::wake));
        assertNotEquals(0, desktop.userId);
    }

    @Test
    void shouldLetThePlayerTakeTheUserBackAndReturnWithoutAKey()
    {
        resultOf(phone, phone::start);
        resultOf(desktop, desktop::start);
        final long userId = desktop.userId;

        assertEquals(RefusalCode.NONE, resultOf(phone, phone::start));
        assertEquals(RefusalCode.USER_MOVED, resultOf(desktop, desktop::wake));
        phone.expireKey();
        assertEquals(RefusalCode.NONE, resultOf(phone, phone::wake));
        assertEquals(userId, phone.userId);
    }

    private RefusalCode resultOf(final SimulatedDevice device, final Consumer<SimulatedSessionNode> entry)
    {
        entry.accept(devices.nodes.get(device == phone ? 0 : devices.nodes.size() - 1));
        world.await("Entered", 5_000, () -> device.userId != 0 || device.ending != RefusalCode.NONE, "no reply");
        return device.ending;
    }
}
