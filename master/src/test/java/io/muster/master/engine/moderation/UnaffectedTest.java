package io.muster.master.engine.moderation;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.GuildAction;
import io.muster.codecs.LeaderboardChange;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.OperationKind;
import io.muster.codecs.RefusalCode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The cells of docs/reference/sanctions.md in which a sanction leaves something in the master as it is. */
class UnaffectedTest
{
    private final Community community = new Community(Capability.SANCTIONS.level());

    @ParameterizedTest
    @ValueSource(strings = { "ban", "mute", "block", "kick", "deletion" })
    void shouldMoveNoRankOfAClosedSeason(final String sanction)
    {
        community.score(1, 2, 3);
        community.changeBoard(LeaderboardChange.CLOSE, 0);
        impose(sanction, 2);

        assertEquals(List.of(1L, 2L, 3L), community.ranked(LeaderboardView.TOP));
    }

    @ParameterizedTest
    @ValueSource(strings = { "mute", "block", "kick" })
    void shouldKeepLeadAndRankAndAdmitALogin(final String sanction)
    {
        community.found(2, 4);
        community.score(1, 2);
        impose(sanction, 1);
        community.logIn(1);

        assertEquals(4, community.rows("users", "id").size());
        assertEquals(List.of("1"), community.rows("guilds", "leader"));
        assertEquals(List.of(1L, 2L), community.ranked(LeaderboardView.TOP));
    }

    @ParameterizedTest
    @ValueSource(strings = { "ban", "mute", "block", "kick", "deletion" })
    void shouldKeepTheNameThatALeaderHasGiven(final String sanction)
    {
        community.found(4);
        impose(sanction, 1);

        assertEquals(List.of("owls"), community.rows("guilds", "name"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "mute", "block" })
    void shouldRemoveNobodyFromARoomAPartyOrAGuild(final String sanction)
    {
        community.found(2, 4);
        community.formParty();
        community.bringIntoParty(4);
        community.joinOrCreate(1, BooleanType.TRUE);
        assertEquals(RefusalCode.NONE, community.enterFirstRoom(3, true));
        impose(sanction, 2);
        impose(sanction, 3);

        assertEquals(List.of("1", "1", "1", "1"), community.rows("users", "instance"));
        assertEquals(3, community.rows("party-users", "id").size());
        assertEquals(List.of("1", "2", "4"), community.rows("members", "id"));
    }

    @ParameterizedTest
    @ValueSource(strings = { "unban", "mute", "kick" })
    void shouldKeepABlock(final String sanction)
    {
        community.found();
        community.block(1, 2);
        impose(sanction, 2);

        assertEquals(RefusalCode.GUILD_CLOSED, community.change(userAfterLogin(2), GuildAction.APPLY, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = { "unban", "mute", "block", "kick" })
    void shouldKeepAKickedMemberOut(final String sanction)
    {
        community.found(2);
        community.change(1, GuildAction.KICK, 2);
        impose(sanction, 2);

        assertEquals(RefusalCode.GUILD_CLOSED, community.change(userAfterLogin(2), GuildAction.APPLY, 0));
    }

    @ParameterizedTest
    @ValueSource(strings = { "mute", "block" })
    void shouldKeepABanAlsoThroughAKickFromTheGuild(final String sanction)
    {
        community.found(2);
        community.score(1, 2);
        impose("ban", 2);
        impose(sanction, 2);
        assertEquals(RefusalCode.NONE, community.change(1, GuildAction.KICK, 2));

        assertEquals(1, community.rows(sanction + "s", "id").size());
        assertEquals(List.of("1"), community.rows("members", "id"));
        assertEquals(List.of(1L), community.ranked(LeaderboardView.TOP));
    }

    @Test
    void shouldKeepABlockBeyondThe30DaysOfAKick()
    {
        community.found(2);
        community.change(1, GuildAction.KICK, 2);
        community.block(1, 2);
        community.log.advanceByOneTick(31 * Community.DAY_MS);

        assertEquals(List.of(), community.rows("guild-offers", "id"));
        assertEquals(RefusalCode.GUILD_CLOSED, community.change(2, GuildAction.APPLY, 0));
    }

    private long userAfterLogin(final long id)
    {
        community.logIn(id);

        return community.userOf(id);
    }

    /** Account 4 is the blocker. An unban is a ban that is lifted. */
    private void impose(final String sanction, final long id)
    {
        switch (sanction)
        {
            case "ban" -> community.ban(id, Community.FOR_EVER);
            case "unban" -> List.of(Community.FOR_EVER, 0L).forEach((untilMs) -> community.ban(id, untilMs));
            case "mute" -> community.mute(id, 0);
            case "block" -> community.block(4, id);
            case "kick" -> assertEquals(RefusalCode.NONE, community.log.remove(OperationKind.KICK, id, ""));
            default -> community.delete(id);
        }
    }
}
