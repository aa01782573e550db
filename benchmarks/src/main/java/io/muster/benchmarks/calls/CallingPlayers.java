package io.muster.benchmarks.calls;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.PlayerState;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.node.error.ErrorCode;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Players with new accounts that call services. Their futures complete in {@link #poll}. */
public final class CallingPlayers implements AutoCloseable
{
    private static final long LOGIN_S_MAX = 120;

    private final List<Player> players = new ArrayList<>();
    private final Client client;

    /** Returns when all players are logged in. */
    public CallingPlayers(final List<String> endpoints, final int count)
    {
        this(endpoints, count, new PlayerListener() { });
    }

    public CallingPlayers(final List<String> endpoints, final int count, final PlayerListener listener)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = endpoints.stream().map(SessionNode::of).toList();
        client = new Client(settings);
        for (int i = 0; i < count; i++)
        {
            players.add(client.player(listener));
            players.get(i).account().loginOrCreate(Credential.device(Credential.newDeviceSecret()), "");
        }
        pollUntil(LOGIN_S_MAX, "all players are logged in",
            () -> players.stream().allMatch((it) -> it.state() == PlayerState.ATTACHED));
    }

    public Player player(final int index)
    {
        return players.get(index);
    }

    public long accountId(final int index)
    {
        return players.get(index).account().id();
    }

    /** @param arguments a JSON object. @return the JSON of the result. */
    public CompletableFuture<String> call(final int index, final String method, final String arguments)
    {
        return players.get(index).services().call(method, arguments);
    }

    public CompletableFuture<Long> balance(final int index, final String asset)
    {
        return players.get(index).store().balances().thenApply((all) -> all.getOrDefault(asset, 0L));
    }

    /** Waits a millisecond at most. */
    public void poll()
    {
        if (client.poll(System.nanoTime()) == 0)
        {
            client.await(1);
        }
    }

    /** @throws io.muster.node.error.CodedException LOAD_ENDED if the time passes. */
    public void pollUntil(final long seconds, final String what, final BooleanSupplier condition)
    {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!condition.getAsBoolean())
        {
            if (System.nanoTime() - deadlineNs >= 0)
            {
                throw ErrorCode.LOAD_ENDED.exception("waited in vain until " + what);
            }
            poll();
        }
    }

    @Override
    public void close()
    {
        client.close();
    }
}
