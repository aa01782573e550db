package io.muster.master.engine.moderation;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.world.Bans;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The cells of docs/reference/sanctions.md about bans and deletions that the master decides. */
class BansTest
{
    private final Community community = new Community(Capability.SANCTIONS.level());

    @Test
    void shouldTakeABannedAccountOutOfEveryViewUntilTheBanIsLifted()
    {
        community.found(2);
        community.score(1, 2);
        community.ban(1, Community.FOR_EVER);
        community.log.addRestoredReplica();

        Stream.of(LeaderboardView.TOP, LeaderboardView.GUILD, LeaderboardView.FRIENDS)
            .forEach((view) -> assertEquals(List.of(2L), community.ranked(view)));
        assertEquals(List.of(), community.ranked(LeaderboardView.AROUND));
        community.ban(1, 0);
        assertEquals(List.of(1L, 2L), community.ranked(LeaderboardView.TOP));
    }

    @Test
    void shouldWithholdALateScoreAndReturnItAtTheEndOfTheBan()
    {
        community.ban(1, community.log.timestampMs() + Community.DAY_MS);
        community.score(1, 2);
        community.log.advanceByOneTick(Community.DAY_MS - 1);
        assertEquals(List.of(2L), community.ranked(LeaderboardView.TOP));

        community.log.advanceByOneTick(1);
        assertEquals(List.of(1L, 2L), community.ranked(LeaderboardView.TOP));
        assertEquals(List.of(), community.rows("bans", "id"));
    }

    @Test
    void shouldCloseASeasonWithoutBannedAccountsAndKeepItsRanksFinal()
    {
        community.score(1, 2, 3);
        community.ban(1, Community.FOR_EVER);
        community.changeBoard(LeaderboardChange.CLOSE, 0);
        community.ban(1, 0);
        community.ban(2, Community.FOR_EVER);
        assertEquals(List.of(2L, 3L), community.ranked(LeaderboardView.TOP));

        community.releaseFirstSeason();
        community.log.advance(LogClock.TICK_MS);
        assertEquals(List.of(), community.rows("scores", "id"));
    }

    @Test
    void shouldStrikeAndDeleteAWithheldEntry()
    {
        community.score(1, 2);
        community.ban(1, Community.FOR_EVER);
        community.ban(2, Community.FOR_EVER);
        community.changeBoard(LeaderboardChange.STRIKE, 1);
        community.delete(2);

        assertEquals(List.of(), community.rows("scores", "id"));
        assertEquals(List.of("1"), community.rows("bans", "id"));
    }

    @Test
    void shouldIgnoreABanThatArrivesAfterItWasLifted()
    {
        community.score(1);
        community.ban(1, Community.FOR_EVER);
        community.ban(1, 0);
        community.revoke(1, 1, RefusalCode.ACCOUNT_BANNED, Community.FOR_EVER);
        community.restate(1, 1);

        assertEquals(List.of(1L), community.ranked(LeaderboardView.TOP));
    }

    @Test
    void shouldApplyABanFromBeforeLevelSixWhenItIsRestated()
    {
        final Community old = new Community(FeatureLevel.WORLD);
        old.found(2);
        old.score(1, 2);
        old.ban(1, Community.FOR_EVER);
        assertEquals(List.of(1L, 2L), old.ranked(LeaderboardView.TOP));

        old.log.raiseFeatureLevel(Capability.SANCTIONS.level());
        old.restate(1, 1);
        old.restate(99, 1);
        assertEquals(List.of(2L), old.ranked(LeaderboardView.TOP));
        assertEquals(List.of("2"), old.rows("guilds", "leader"));
        assertEquals(List.of("1"), old.rows("bans", "id"));
    }

    @Test
    void shouldWithholdScoresBeyondTheLimitOfTheTableAndReturnThemAtALogin()
    {
        community.score(1, 2, 3, 4, 5);
        LongStream.rangeClosed(1, 5).forEach((id) -> community.ban(id, Community.FOR_EVER));
        assertEquals(List.of("2", "3", "4", "5"), community.rows("bans", "id").stream().sorted().toList());
        assertEquals(List.of(), community.ranked(LeaderboardView.TOP));

        community.logIn(1);
        assertEquals(List.of(1L), community.ranked(LeaderboardView.TOP));
    }

    @Test
    void shouldKeepOnlyTheBansThatAFeatureNeeds()
    {
        community.found();
        community.score(2);
        LongStream.rangeClosed(1, 3).forEach((id) -> community.ban(id, Community.FOR_EVER));
        community.log.advanceByOneTick(Bans.CHECK_AFTER_MS);

        assertEquals(List.of("1", "2"), community.rows("bans", "id"));
    }

    @Test
    void shouldPassTheLeadAtALongBanToAMemberWithoutABan()
    {
        community.found(2, 3);
        community.ban(2, Community.FOR_EVER);
        community.ban(1, community.log.timestampMs() + Community.DAY_MS);
        assertEquals(List.of("1"), community.rows("guilds", "leader"));

        community.ban(1, Community.FOR_EVER);
        assertEquals(RefusalCode.GUILD_MEMBER_BANNED, community.change(3, GuildAction.PASS_LEAD, 2));
        community.ban(1, 0);
        assertEquals(List.of("3"), community.rows("guilds", "leader"));
        assertEquals(List.of("1", "2", "3"), community.rows("members", "id"));
    }

    @Test
    void shouldAdmitNobodyToAGuildWhileAllItsMembersAreBanned()
    {
        community.found(4);
        community.change(1, GuildAction.SET_RANK, 4);
        community.change(4, GuildAction.INVITE, 3);
        community.change(4, GuildAction.LEAVE, 0);
        community.ban(1, Community.FOR_EVER);
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(2, GuildAction.APPLY, 0));
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.ACCEPT_INVITATION, 0));

        community.ban(1, 0);
        assertEquals(RefusalCode.NONE, community.change(2, GuildAction.APPLY, 0));
        assertEquals(List.of("1"), community.rows("guilds", "leader"));
    }

    @Test
    void shouldEndTheInvitationsAndApplicationsOfABannedOrDeletedAccount()
    {
        community.found(4);
        community.describe(GuildAdmission.BY_APPLICATION, "");
        community.change(1, GuildAction.SET_RANK, 4);
        community.change(2, GuildAction.APPLY, 0);
        community.change(1, GuildAction.INVITE, 3);
        community.change(4, GuildAction.INVITE, 9);
        assertEquals(3, community.rows("guild-offers", "id").size());

        community.delete(4);
        community.ban(1, Community.FOR_EVER);
        community.ban(2, Community.FOR_EVER);
        assertEquals(List.of(), community.rows("guild-offers", "id"));
    }

    @Test
    void shouldKeepAMuteAndAGuildsKickThroughABanAndEndThemWithTheAccount()
    {
        community.found(2);
        community.change(1, GuildAction.KICK, 2);
        community.mute(2, 0);
        community.ban(2, Community.FOR_EVER);
        community.ban(2, 0);
        assertEquals(List.of("2"), community.rows("mutes", "account"));
        assertEquals(List.of("2"), community.rows("guild-offers", "account"));

        community.delete(2);
        assertEquals(List.of(), community.rows("mutes", "account"));
        assertEquals(List.of(), community.rows("guild-offers", "account"));
    }

    @Test
    void shouldEndSeatsAndPartiesAtABanAKickAndADeletion()
    {
        community.formParty();
        LongStream.of(3, 4).forEach(community::bringIntoParty);
        LongStream.of(1, 2, 4).forEach((id) -> community.joinOrCreate(id, BooleanType.FALSE));
        assertEquals(RefusalCode.NONE, community.enterFirstRoom(3, true));

        community.delete(1);
        community.log.remove(OperationKind.KICK, 2, "");
        community.ban(3, Community.FOR_EVER);
        assertEquals(List.of("4"), community.rows("users", "id"));
        assertEquals(List.of("4"), community.rows("parties", "leader"));
        assertEquals(List.of("1"), community.rows("instances", "seats-taken"));
        assertEquals(List.of("0"), community.rows("instances", "spectators"));
    }
}
