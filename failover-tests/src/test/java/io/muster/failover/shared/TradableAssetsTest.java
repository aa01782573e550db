package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.call.CallRefusedException;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.RefusalCode;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Tradable assets from a jar and from the operator's commands. */
@OnSharedCluster
final class TradableAssetsTest
{
    private final Operator operator;
    private final TestCluster players;

    TradableAssetsTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldMoveOnlyWhatAJarOrAnOperatorHasMadeTradable()
    {
        final Player player = players.login("Tamsin", Credential.device(Credential.newDeviceSecret())).player();
        final String pass = "the-season-pass-whose-name-has-all-the-48-bytes!";
        codeOf(player.guild().create("Traders", GuildAdmission.BY_INVITATION));
        operator.run("account grant Tamsin boots=1 " + pass + "=1");
        operator.awaitApi();

        assertEquals(RefusalCode.NONE, codeOf(player.guild().deposit("boots", 1)));
        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, codeOf(player.guild().deposit(pass, 1)));
        operator.runRemote("asset put " + pass + " --tradable --reason gifts");
        assertEquals(RefusalCode.NONE, codeOf(player.guild().deposit(pass, 1)));
        operator.run("asset put " + pass + " --no-tradable");
        assertEquals(RefusalCode.ASSET_NOT_TRADABLE, codeOf(player.guild().withdraw(pass, 1)));

        final String list = operator.runRemote("asset list");
        assertTrue(list.matches("(?s).*boots +(yes|true).*" + pass + " +(no|false).*Only tradable.*"), list);
        assertTrue(operator.run("audit").contains("gifts"));
        assertTrue(operator.execute("asset put " + pass + "x --tradable").hasError(ErrorCode.OPTION_INVALID));
    }

    private RefusalCode codeOf(final CompletableFuture<?> call)
    {
        players.await(call::isDone);
        return call.thenApply((result) -> RefusalCode.NONE)
            .exceptionally((failure) -> ((CallRefusedException)failure.getCause()).code()).join();
    }
}
