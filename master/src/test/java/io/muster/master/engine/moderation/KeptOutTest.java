package io.muster.master.engine.moderation;

import io.muster.codecs.BlocksWantedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildPermission;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The cells of docs/reference/sanctions.md about blocks and kicks that the master decides. */
class KeptOutTest
{
    private final Community community = new Community(Capability.SANCTIONS.level());

    @Test
    void shouldKeepAKickedMemberOutUntilAnInvitationOrFor30Days()
    {
        community.found(2, 3);
        community.change(1, GuildAction.KICK, 2);
        community.change(1, GuildAction.KICK, 3);
        community.log.addRestoredReplica();
        community.log.advanceByOneTick(29 * Community.DAY_MS);
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(2, GuildAction.APPLY, 0));
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.APPLY, 0));

        community.change(1, GuildAction.INVITE, 2);
        assertEquals(RefusalCode.NONE, community.change(2, GuildAction.ACCEPT_INVITATION, 0));
        community.log.advanceByOneTick(Community.DAY_MS);
        assertEquals(RefusalCode.NONE, community.change(3, GuildAction.APPLY, 0));
    }

    @Test
    void shouldEndTheInvitationsOfAKickedOfficer()
    {
        community.found(2);
        community.change(1, GuildAction.SET_RANK, 2);
        assertEquals(RefusalCode.NONE, community.change(2, GuildAction.INVITE, 3));
        community.change(1, GuildAction.KICK, 2);

        assertEquals(RefusalCode.GUILD_OFFER_UNKNOWN, community.change(3, GuildAction.ACCEPT_INVITATION, 0));
    }

    @Test
    void shouldCloseAGuildByTheBlockOfAnOfficerButNotOfAMember()
    {
        community.found(2);
        community.block(2, 3);
        assertEquals(RefusalCode.NONE, community.change(3, GuildAction.APPLY, 0));

        community.change(3, GuildAction.LEAVE, 0);
        community.change(1, GuildAction.SET_RANK, 2);
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.APPLY, 0));
    }

    @Test
    void shouldHoldTheBlockOfAnOfflineLeaderWhileItLeads()
    {
        community.found(2);
        community.block(1, 3);
        community.session.send((it) -> it.leave(1, 1));
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.APPLY, 0));

        community.delete(1);
        assertEquals(List.of(), community.rows("blocks", "id"));
        assertEquals(RefusalCode.NONE, community.change(3, GuildAction.APPLY, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = { "demotion", "kick", "permission", "disbandment", "deletion" })
    void shouldHoldTheBlockOfAnOfflineOfficerWhileItMayKick(final String end)
    {
        logOutOfficerThatBlocks(3);
        community.log.addRestoredReplica();
        community.nameOfficers("Guard");
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.APPLY, 0));

        switch (end)
        {
            case "demotion" -> community.demote(2);
            case "kick" -> community.change(1, GuildAction.KICK, 2);
            case "permission" -> community.defineOfficers("Guard", GuildPermission.CHAT);
            case "disbandment" -> community.change(1, GuildAction.DISBAND, 0);
            default -> community.delete(2);
        }
        assertEquals(List.of(), community.rows("blocks", "id"));
    }

    @Test
    void shouldHoldTheBlockOfAnOfflineLeaderThatBecomesAnOfficer()
    {
        community.found(2);
        community.block(1, 3);
        community.ban(1, Community.FOR_EVER);

        assertEquals(List.of("2"), community.rows("guilds", "leader"));
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.APPLY, 0));
    }

    @Test
    void shouldKeepTheBlockOfAnOfficerUntilTheStoreReplacesIt()
    {
        logOutOfficerThatBlocks(3);
        community.logIn(2);
        assertEquals(1, community.session.receive(BlocksWantedDecoder.TEMPLATE_ID, (buffer, at) -> at).size());
        community.mirrorNoBlocks(community.userOf(2), false);
        community.logOut(2);
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(3, GuildAction.APPLY, 0));

        community.logIn(2);
        community.mirrorNoBlocks(community.userOf(2), true);
        assertEquals(RefusalCode.NONE, community.change(3, GuildAction.APPLY, 0));
    }

    private void logOutOfficerThatBlocks(final long blockedId)
    {
        community.found(2);
        community.change(1, GuildAction.SET_RANK, 2);
        community.block(2, blockedId);
        community.logOut(2);
    }

    @Test
    void shouldKeepNoBlocksOfAnOfflineMember()
    {
        community.found(2);
        community.block(2, 3);
        community.logOut(2);

        assertEquals(List.of(), community.rows("blocks", "id"));
    }

    @Test
    void shouldAdmitNoAccountToARoomUntilTheBlocksOfItsPlayersHaveLoaded()
    {
        community.joinOrCreate(1, BooleanType.FALSE);
        community.mirrorNoBlocks(1, false);
        community.log.addRestoredReplica();
        assertEquals(RefusalCode.BLOCKS_UNKNOWN, community.enterFirstRoom(2, false));
        assertEquals(RefusalCode.BLOCKS_UNKNOWN, community.enterFirstRoom(2, true));
        assertEquals(RefusalCode.BLOCKS_UNKNOWN, community.travelToFirstRoom(2));
        community.joinOrCreate(3, BooleanType.FALSE);
        assertEquals(RefusalCode.NONE, community.enterFirstRoom(community.logInVisitor(), false));

        community.block(1, 2);
        assertEquals(RefusalCode.INSTANCE_LOCKED, community.enterFirstRoom(2, false));
        assertEquals(RefusalCode.NONE, community.enterFirstRoom(4, false));
        assertEquals(List.of("1", "0", "2", "1", "1"), community.rows("users", "instance"));
    }

    @Test
    void shouldChooseNoRoomForAPlayerOrItsPartyUntilItsBlocksHaveLoaded()
    {
        community.formParty();
        community.joinOrCreate(3, BooleanType.FALSE);
        community.mirrorNoBlocks(2, false);
        community.mirrorNoBlocks(4, false);
        assertEquals(RefusalCode.BLOCKS_UNKNOWN, community.joinOrCreate(4, BooleanType.FALSE));
        assertEquals(RefusalCode.BLOCKS_UNKNOWN, community.joinOrCreate(1, BooleanType.TRUE));
        assertEquals(RefusalCode.BLOCKS_UNKNOWN, community.joinByFilter(1));
        assertEquals(RefusalCode.NONE, community.enterFirstRoom(4, true));

        community.mirrorNoBlocks(2, true);
        community.joinOrCreate(1, BooleanType.TRUE);
        assertEquals(List.of("1", "1", "1", "1"), community.rows("users", "instance"));
    }

    @Test
    void shouldKeepAPlayerOutOfAPartyByTheBlockOfAnyMember()
    {
        community.formParty();
        community.block(2, 3);

        assertEquals(RefusalCode.PARTY_INVITATION_UNKNOWN, community.bringIntoParty(3));
        assertEquals(RefusalCode.NONE, community.bringIntoParty(4));
    }

    @Test
    void shouldKeepABlockedPlayerFromFollowingIntoARoom()
    {
        community.joinOrCreate(1, BooleanType.FALSE);
        community.block(1, 2);
        community.block(3, 1);

        assertEquals(RefusalCode.INSTANCE_LOCKED, community.enterFirstRoom(2, false));
        assertEquals(RefusalCode.INSTANCE_LOCKED, community.enterFirstRoom(2, true));
        assertEquals(RefusalCode.INSTANCE_LOCKED, community.travelToFirstRoom(2));
        assertEquals(RefusalCode.NONE, community.enterFirstRoom(3, false));
    }

    @Test
    void shouldOpenAnAreaToBlockedAndMutedPlayersAndFreeTheSeatsOfRemovedOnes()
    {
        community.block(1, 2);
        community.mute(2, 0);
        LongStream.rangeClosed(1, 4).forEach((id) -> assertEquals(RefusalCode.NONE, community.enterTown(id)));

        community.delete(1);
        community.ban(3, Community.FOR_EVER);
        community.log.remove(OperationKind.KICK, 4, "");
        assertEquals(List.of("1"), community.rows("instances", "seats-taken"));
    }

    @Test
    void shouldChooseAnotherRoomAcrossABlockOfEitherSideAndOfACompanion()
    {
        community.formParty();
        community.block(3, 2);
        community.block(4, 3);
        community.joinOrCreate(3, BooleanType.FALSE);
        community.joinOrCreate(1, BooleanType.TRUE);
        community.joinOrCreate(4, BooleanType.FALSE);

        assertEquals(List.of("2", "2", "1", "2"), community.rows("users", "instance"));
    }

    @Test
    void shouldLeaveGuildRankAndMuteAloneAtABlockAndAnOperatorsKick()
    {
        community.found(2);
        community.score(1, 2);
        community.mute(1, 0);
        community.block(1, 2);
        community.log.remove(OperationKind.KICK, 1, "");

        assertEquals(List.of("1"), community.rows("guilds", "leader"));
        assertEquals(List.of(1L, 2L), community.ranked(LeaderboardView.GUILD));
        assertEquals(List.of("1"), community.rows("mutes", "account"));
    }

    @Test
    void shouldKeepNobodyOutBelowLevelSix()
    {
        final Community old = new Community(FeatureLevel.WORLD);
        old.found(2);
        old.change(1, GuildAction.KICK, 2);
        old.block(1, 2);
        old.joinOrCreate(1, BooleanType.FALSE);

        assertEquals(RefusalCode.NONE, old.change(2, GuildAction.APPLY, 0));
        assertEquals(RefusalCode.NONE, old.enterFirstRoom(2, false));
    }
}
