package io.muster.benchmarks.store;

import io.muster.client.Client;
import io.muster.client.ClientSettings;
import io.muster.client.Player;
import io.muster.client.PlayerListener;
import io.muster.client.Refusal;
import io.muster.client.SessionNode;
import io.muster.client.account.Credential;
import io.muster.client.request.InstanceOptions;
import io.muster.codecs.RefusalCode;
import io.muster.node.error.ErrorCode;
import org.HdrHistogram.Histogram;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** Players that connect, log in to an account, read its possessions or join a game, and log out again. */
final class AccountPlayers implements AutoCloseable
{
    private static final int PLAYERS = 32;
    private static final String PASSWORD = "a password for the benchmark";

    private final Deque<AccountPlayer> idle = new ArrayDeque<>();
    private final Client client;

    private long reads;
    private long failures;
    private String firstFailure = "";

    AccountPlayers(final List<String> endpoints)
    {
        final ClientSettings settings = new ClientSettings();
        settings.sessionNodes = endpoints.stream().map(SessionNode::of).toList();
        client = new Client(settings);
        for (int i = 0; i < PLAYERS; i++)
        {
            idle.add(new AccountPlayer());
        }
    }

    boolean hasIdlePlayer()
    {
        return !idle.isEmpty();
    }

    boolean areLoggedOut()
    {
        return idle.size() == PLAYERS;
    }

    /** Returns the number of players that have logged in and have read the right balance and profile. */
    long reads()
    {
        return reads;
    }

    long failures()
    {
        return failures;
    }

    String firstFailure()
    {
        return firstFailure;
    }

    /** Lets an idle player log in to an account of {@link BulkAccounts}, and read its balances and its profile. */
    void read(final int account)
    {
        final AccountPlayer next = idle.remove();
        next.login(account, next::readPossessions);
    }

    /** Lets an idle player create an account with a password, for which the world node computes a hash. */
    void register(final int number)
    {
        final AccountPlayer next = idle.remove();
        next.afterLogin = next.player::logout;
        next.player.account().loginOrCreate(Credential.email("new" + number + "@example.com", PASSWORD), "");
    }

    /** Lets an idle player log in and join. @param joinNs gets the time from the request to the seat. */
    void join(final int account, final long instanceId, final Histogram joinNs)
    {
        final AccountPlayer next = idle.remove();
        next.login(account, () -> next.join(instanceId, joinNs));
    }

    /** Creates an instance with a visitor who stays. The player has its id once it has a seat. */
    Player host(final String gameType)
    {
        final Player host = client.player(new PlayerListener()
        {
            @Override
            public void onWelcome(final Player player, final boolean resumed)
            {
                if (!resumed)
                {
                    player.rooms().create(gameType, InstanceOptions.DEFAULT.seats(JoinGame.SEATS));
                }
            }

            @Override
            public void onRequestRefused(final Player player, final long requestSeq, final Refusal cause)
            {
                throw ErrorCode.LOAD_ENDED.exception("cannot create " + gameType + ": " + cause.sentence());
            }
        });
        host.login(gameType);
        return host;
    }

    void poll()
    {
        if (client.poll(System.nanoTime()) == 0)
        {
            client.await(1);
        }
    }

    private void onFailure(final String reason)
    {
        firstFailure = failures++ == 0 ? reason : firstFailure;
    }

    @Override
    public void close()
    {
        client.close();
    }

    private final class AccountPlayer implements PlayerListener
    {
        private final Player player = client.player(this);
        private Runnable afterLogin;
        private Histogram joinNs;
        private long requestedNs;

        private void login(final int account, final Runnable next)
        {
            afterLogin = next;
            player.account().login(Credential.device(BulkAccounts.deviceSecretOf(account)));
        }

        @Override
        public void onWelcome(final Player ignored, final boolean resumed)
        {
            if (!resumed)
            {
                afterLogin.run();
            }
        }

        private void readPossessions()
        {
            player.store().balances().thenCombine(player.store().read(JoinGame.COLLECTION, BulkAccounts.PROFILE),
                (balances, profile) -> balances.equals(Map.of("coins", BulkAccounts.COINS)) &&
                profile.orElseThrow().contents().length == BulkAccounts.PROFILE_BYTES).whenComplete(this::onRead);
        }

        private void onRead(final Boolean isRight, final Throwable error)
        {
            if (error == null && isRight)
            {
                reads++;
            }
            else
            {
                onFailure(error == null ? "an account has other possessions" : error.toString());
            }
            player.logout();
        }

        private void join(final long instanceId, final Histogram times)
        {
            joinNs = times;
            requestedNs = System.nanoTime();
            player.join(instanceId);
        }

        @Override
        public void onSeatGranted(final Player ignored, final long requestSeq)
        {
            joinNs.recordValue(System.nanoTime() - requestedNs);
            player.logout();
        }

        @Override
        public void onRequestRefused(final Player ignored, final long requestSeq, final Refusal cause)
        {
            onFailure(cause.code() + ": " + cause.sentence());
            player.logout();
        }

        @Override
        public void onClosed(final Player ignored, final Refusal cause)
        {
            if (cause.code() != RefusalCode.LOGGED_OUT)
            {
                onFailure(cause.code() + ": " + cause.sentence());
            }
            idle.add(this);
        }
    }
}
