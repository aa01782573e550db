package io.muster.client;

import io.muster.client.fake.FakeServers;
import io.muster.codecs.RefusalCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

/** The exception of a callback reaches the application, and costs no message. */
class CallbackFailuresTest
{
    private final PlayerFixture fixture = new PlayerFixture();
    private final FakeServers servers = fixture.servers;
    private final IllegalStateException failure = new IllegalStateException("of the application");

    @AfterEach
    void close()
    {
        fixture.close();
    }

    @Test
    void shouldHandleAllMessagesOfAReadBeforeItThrows()
    {
        final List<Long> outputs = new ArrayList<>();
        final Player player = fixture.client.player(new PlayerListener()
        {
            @Override
            public void onSeatGranted(final Player player, final long requestSeq)
            {
                throw failure;
            }

            @Override
            public void onOutput(final Player player, final Output output)
            {
                outputs.add(output.outputSeq());
                throw new AssertionError("output " + output.outputSeq());
            }
        });
        player.login("ada");
        fixture.await(() -> player.state() == PlayerState.ATTACHED);
        player.rooms().create("arena");

        final List<Throwable> thrown = new ArrayList<>();
        while (outputs.size() < 3)
        {
            final Throwable first = assertThrows(Throwable.class, () -> fixture.await(() -> false));
            thrown.add(first);
            thrown.addAll(List.of(first.getSuppressed()));
        }

        assertEquals(List.of("of the application", "output 1", "output 2", "output 3"),
            thrown.stream().map(Throwable::getMessage).toList());
        assertEquals(servers.user().instance.instanceId(), player.instanceId());
    }

    @Test
    void shouldThrowFromALogoutThatEndsTheLoginAtOnce()
    {
        final Player player = fixture.client.player(new PlayerListener()
        {
            @Override
            public void onClosed(final Player player, final Refusal cause)
            {
                throw failure;
            }
        });
        player.login("ada");

        assertSame(failure, assertThrows(IllegalStateException.class, player::logout));
        assertEquals(PlayerState.CLOSED, player.state());
    }

    @Test
    void shouldThrowTheExceptionOfAFutureCallbackUnlessALaterStageGetsIt()
    {
        fixture.loginToAccount();
        final CompletableFuture<Throwable> handled = fixture.player.store().balances()
            .whenComplete((balances, refusal) -> fail("handled")).handle((balances, thrown) -> thrown);
        fixture.player.store().balances().whenComplete((balances, refusal) ->
        {
            throw failure;
        });
        fixture.call(1).refuse(RefusalCode.ACCOUNT_REQUIRED, 0);
        assertNotNull(fixture.resultOf(handled));
        fixture.call(2).refuse(RefusalCode.ACCOUNT_REQUIRED, 0);

        assertSame(failure, assertThrows(IllegalStateException.class, () -> fixture.await(() -> false)));
        assertEquals(PlayerState.ATTACHED, fixture.player.state());
    }
}
