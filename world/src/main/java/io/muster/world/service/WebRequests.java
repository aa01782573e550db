package io.muster.world.service;

import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.world.outside.Hosts;
import io.muster.world.outside.Hosts.HostResponse;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends the requests of calls. A node first moves the time of the task, so that no other node sends it meanwhile, and
 * the owner's other work does not wait for the host. The inbox takes one response for a task.
 */
record WebRequests(ServiceParts parts)
{
    /** The pauses between the attempts triple from one second on, up to the longest. */
    private static final int ATTEMPTS_MAX = 8;
    private static final long PAUSE_MS_MAX = TimeUnit.MINUTES.toMillis(10);
    /** If a host asks for a longer wait, its reply is the last. */
    private static final long RETRY_AFTER_MS_MAX = TimeUnit.DAYS.toMillis(1);
    /** An attempt must begin within the first time, so that it has ended within the second. */
    private static final long BEGIN_MS = 20_000;
    private static final long LEASE_MS = 45_000;
    private static final int RUN_BYTES_MAX = 60_000;

    /** The text of the task, whose name is the host and the record. */
    record Outgoing(String method, String target, String type, String body, String value, int attempts)
    {
    }

    /** Begins an attempt. */
    CompletableFuture<Reply> start(final long owner, final StoredTask work)
    {
        final Task task = work.task().renewed(work.task().text());
        final String host = task.name().split(" ")[0];
        final Hosts hosts = parts.environment.outside().hosts();
        if (!hosts.has(host))
        {
            return Futures.of(new Reply(
                RefusalCode.WRITE_MALFORMED, "services.secretsFile lists no host " + host, 0));
        }
        final Outgoing it = Task.read(task.text(), Outgoing.class);
        final long beginByMs = parts.nowMs() + BEGIN_MS;
        final Change lease = work.put(task, parts.nowMs() + LEASE_MS);
        return parts.store.commit(Commit.of(owner, Books.delete(work.document()), lease)).thenApply((outcome) ->
        {
            Futures.require(outcome.code());
            final StoredTask leased =
                new StoredTask(new Document(lease.collection(), lease.name(), outcome.version(), new byte[0]), task);
            parts.agent.adopt(hosts.send(host, new Hosts.HostRequest(it.method, it.target, it.type, it.body),
                Long.toHexString(task.callId()) + "-" + Long.toHexString(task.id()), beginByMs))
                .whenComplete((response, unsent) ->
                {
                    if (unsent == null)
                    {
                        onResponse(owner, leased, it, response);
                    }
                    else if (parts.nowMs() > beginByMs)
                    {
                        // The host has a backlog, and would be idle until the lease ends.
                        start(owner, leased);
                    }
                });
            return Reply.OVER;
        });
    }

    private CompletableFuture<Void> onResponse(
        final long owner, final StoredTask work, final Outgoing sent, final HostResponse response)
    {
        final int status = response.status();
        final Task task = work.task();
        if ((status == 0 || status == 408 || status == 429 || status >= 500) && sent.attempts + 1 < ATTEMPTS_MAX &&
            response.retryAfterMs() <= RETRY_AFTER_MS_MAX)
        {
            final long pauseMs = Math.min(PAUSE_MS_MAX, 1_000 * (long)Math.pow(3, sent.attempts));
            final Outgoing next =
                new Outgoing(sent.method, sent.target, sent.type, sent.body, sent.value, sent.attempts + 1);
            return parts.commit(owner, Books.delete(work.document()), work.put(
                task.renewed(Task.textOf(next)), parts.nowMs() + Math.max(pauseMs, response.retryAfterMs())));
        }
        final Task whole = runOf(task, sent, response);
        return parts.inboxes.add(owner, Task.bytesOf(whole).length <= RUN_BYTES_MAX ?
            whole : runOf(task, sent, new HostResponse(status, "", "BODY_TOO_LARGE")))
            .thenCompose((ignored) -> parts.commit(owner, Books.delete(work.document())));
    }

    private Task runOf(final Task request, final Outgoing sent, final HostResponse response)
    {
        return Task.run(request.id(), parts.nowMs(), Trigger.TIMER, request.name().split(" ")[1],
            sent.value + Request.BEFORE_RESPONSE + Task.textOf(response));
    }
}
