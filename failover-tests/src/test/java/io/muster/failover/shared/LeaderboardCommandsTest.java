package io.muster.failover.shared;

import io.muster.client.Player;
import io.muster.client.account.Credential;
import io.muster.client.leaderboard.LeaderboardEntry;
import io.muster.client.leaderboard.LeaderboardPage;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.world.StoreLimits;
import io.muster.failover.node.TestCluster;
import io.muster.failover.operate.Operator;
import io.muster.node.error.ErrorCode;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A leaderboard from its definition to the rewards of a season: commands, admin API and SDK. */
@OnSharedCluster
class LeaderboardCommandsTest
{
    private final Operator operator;
    private final TestCluster players;

    LeaderboardCommandsTest(final SharedCluster cluster)
    {
        operator = cluster.operator;
        players = cluster.players;
    }

    @Test
    void shouldRankStrikeAndRewardTheScoresOfASeason()
    {
        final Player una = login("Una");
        final Player vic = login("Vic");
        assertTrue(operator.execute("leaderboard put cup --zone Mars/Olympus").hasError(ErrorCode.OPTION_INVALID));
        assertTrue(operator.execute("leaderboard top cup").hasError(ErrorCode.LEADERBOARD_NOT_FOUND));
        operator.runRemote("leaderboard put cup --operator sum --rewards 1:cups=1");
        operator.run("leaderboard score cup Vic 9");
        operator.runRemote("leaderboard score cup Una 5");

        assertEquals(List.of("1 Vic", "2 Una"), ranksOf(una.leaderboards().aroundMe("cup", 3)));
        assertEquals(List.of("2 Una"), ranksOf(una.leaderboards().amongFriends("cup", 3)));
        assertTrue(operator.runRemote("leaderboard strike cup Vic --yes").contains("struck 9/0 at rank 1"));

        operator.runRemote("leaderboard close cup --yes");
        players.await(() -> !operator.awaitApi().get("/v1/leaderboards/cup/seasons").path("items").isEmpty());
        assertEquals(Map.of("cups", 1L), resultOf(una.store().balances()));
        assertEquals(List.of("1 Una"), ranksOf(vic.leaderboards().read("cup", 1, LeaderboardView.TOP, "", 9)));
        assertTrue(operator.runRemote("leaderboard top cup --season 1").contains("Una"));
        assertTrue(operator.runRemote("leaderboard list").contains("arena"));
    }

    @Test
    void shouldShowTheRanksOfAClosedSeasonAndTheRewardThatIsOwed()
    {
        final Player wes = login("Wesley");
        final Player xia = login("Xiaoli");
        resultOf(xia.guild().create("Runners Up", GuildAdmission.OPEN));
        operator.run("account grant Wesley medals=" + StoreLimits.BALANCE_MAX + " --reason full");
        operator.run("leaderboard put race --rewards 1:medals=1");
        operator.run("leaderboard score race Wesley 9");
        operator.run("leaderboard score race Xiaoli 5");
        operator.run("leaderboard close race --yes");
        players.await(() -> !operator.awaitApi().get("/v1/leaderboards/race/seasons").path("items").isEmpty());

        assertTrue(operator.runRemote("store owed --after 0").contains("race season 1 #1"));
        final LeaderboardEntry own = resultOf(xia.leaderboards().own("race", 1)).orElseThrow();
        assertEquals(2, own.rank());
        assertEquals(List.of("1 Wesley", "2 Xiaoli"), ranksOf(xia.leaderboards().aroundMe("race", 1, 3)));
        assertEquals(List.of("2 Xiaoli"), ranksOf(xia.leaderboards().read("race", 1, LeaderboardView.GUILD, "", 9)));
        assertEquals(List.of(), ranksOf(wes.leaderboards().read("race", 1, LeaderboardView.GUILD, "", 9)));
        assertEquals(List.of("1 Wesley"), ranksOf(wes.leaderboards().read("race", 1, LeaderboardView.FRIENDS, "", 9)));
        assertTrue(operator.runRemote("leaderboard top race --season 1 --limit 1 --around " + own.accountId())
            .contains("Xiaoli"));
        operator.run("account grant Wesley medals=-1 --reason room --yes");
    }

    private Player login(final String name)
    {
        return players.login(name, Credential.device(Credential.newDeviceSecret())).player();
    }

    private List<String> ranksOf(final CompletableFuture<LeaderboardPage> page)
    {
        return resultOf(page).entries().stream().map((it) -> it.rank() + " " + it.name()).toList();
    }

    private <T> T resultOf(final CompletableFuture<T> call)
    {
        players.await(call::isDone);
        return call.join();
    }
}
