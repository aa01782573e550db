package io.muster.failover.sdk;

import io.muster.client.ClientSettings;
import io.muster.client.SessionNode;
import io.muster.client.call.CallRefusedException;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The driver of the Java SDK. Its own thread polls the client, also between steps. */
final class JavaDriver implements Driver
{
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Map<String, JavaPlayer> players = new HashMap<>();
    private final ClientSettings settings = new ClientSettings();

    JavaDriver(final String endpoint)
    {
        settings.sessionNodes = List.of(SessionNode.of(endpoint));
        thread.scheduleWithFixedDelay(() -> players.values().forEach(JavaPlayer::poll), 0, 10, TimeUnit.MILLISECONDS);
    }

    @Override
    public String name()
    {
        return "java";
    }

    @Override
    public String execute(final String step)
    {
        final String[] words = (step + "   ").split(" ", -1);
        try
        {
            return textOf(CompletableFuture.supplyAsync(() -> start(words), thread).thenCompose((it) -> it).join());
        }
        catch (final CompletionException ex)
        {
            return "!" + (ex.getCause() instanceof CallRefusedException refused ? refused.code() :
                ex.getCause() instanceof IllegalArgumentException ? "RANGE" : ex.getCause());
        }
    }

    private CompletableFuture<Object> start(final String[] words)
    {
        final Object result = words[0].equals("end") ? end() :
            players.computeIfAbsent(words[0], (name) -> new JavaPlayer(settings)).run(words[1], words[2], words[3]);
        return result instanceof CompletableFuture<?> future ?
            future.thenApply((it) -> it) : CompletableFuture.completedFuture(result);
    }

    private CompletableFuture<Void> end()
    {
        return CompletableFuture.allOf(players.values().stream().map(JavaPlayer::logOut)
            .toArray(CompletableFuture[]::new)).thenRunAsync(() ->
            {
                players.values().forEach(JavaPlayer::close);
                players.clear();
            }, thread);
    }

    private static String textOf(final Object value)
    {
        return value instanceof Optional<?> optional ? textOf(optional.orElse(null)) :
            value instanceof List<?> list ? list.stream().map(JavaDriver::textOf).collect(Collectors.joining(" ")) :
            Objects.toString(value, "");
    }

    @Override
    public void close()
    {
        thread.shutdownNow();
    }
}
