package io.muster.failover.fault.store;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.RefusalCode;
import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.Await;

import java.util.concurrent.CompletionException;

/** A player with an account that the drill's own thread runs, to see what an outage refuses and what it allows. */
final class ProbePlayer implements PlayerListener, AutoCloseable
{
    private static final long REPLY_MS = 30_000;

    private final Credential credential = Credential.device(Credential.newDeviceSecret());
    private final Client client;
    private final Player player;

    private RefusalCode outcome;

    ProbePlayer(final FaultyCluster cluster)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = cluster.processes().playerEndpoints().stream().map(SessionNode::of).toList();
        client = new Client(settings);
        player = client.player(this);
    }

    /** Logs in. @return NONE, the refusal, or null without a reply. */
    RefusalCode login()
    {
        outcome = null;
        player.account().loginOrCreate(credential, "");
        return awaitOutcome();
    }

    /** Drops the connection, and resumes with the key. @return as {@link #login}. */
    RefusalCode resume()
    {
        player.close();
        outcome = null;
        player.account().resume();
        return awaitOutcome();
    }

    /** Reads the balances. @return as {@link #login}. */
    RefusalCode read()
    {
        outcome = null;
        player.store().balances().whenComplete((balances, failure) -> outcome = failure == null ? RefusalCode.NONE :
            ((CallRefusedException)(failure instanceof CompletionException ? failure.getCause() : failure)).code());
        return awaitOutcome();
    }

    private RefusalCode awaitOutcome()
    {
        Await.within(REPLY_MS, () ->
        {
            client.poll(System.nanoTime());
            return outcome != null;
        });
        return outcome;
    }

    @Override
    public void onWelcome(final Player player, final boolean resumed)
    {
        outcome = RefusalCode.NONE;
    }

    @Override
    public void onClosed(final Player player, final Refusal cause)
    {
        outcome = cause.code();
    }

    @Override
    public void close()
    {
        client.close();
    }
}
