package io.muster.master.engine.moderation;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.ChatKind;
import io.muster.codecs.GuildAction;
import io.muster.codecs.GuildAdmission;
import io.muster.codecs.LeaderboardView;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.world.ChatChannels;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.Test;

import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;

import static org.junit.jupiter.api.Assertions.assertEquals;

/**
 * The cells of docs/reference/sanctions.md about mutes that the master decides, and the texts that operators replace.
 */
class MutedTextsTest
{
    private final Community community = new Community(Capability.SANCTIONS.level());

    @Test
    void shouldRefuseEveryTextForAGuildUntilTheMuteEnds()
    {
        community.found();
        community.mute(1, 0);
        community.mute(2, 0);
        final Supplier<List<RefusalCode>> texts = () -> List.of(community.name(1, community.guildId, "rude"),
            community.describe(GuildAdmission.OPEN, "rude"), community.nameOfficers("rude"),
            community.change(1, GuildAction.INVITE, 3), community.name(2, 0, "ruder"));

        assertEquals(Collections.nCopies(5, RefusalCode.MUTED), texts.get());
        community.log.advanceByOneTick(Community.DAY_MS);
        assertEquals(Collections.nCopies(5, RefusalCode.NONE), texts.get());
    }

    @Test
    void shouldLetAMutedLeaderRunItsGuildWithoutNewWords()
    {
        community.found(2, 3);
        community.describe(GuildAdmission.OPEN, "kind");
        assertEquals(List.of("words"), community.textsOf(() -> community.change(1, GuildAction.KICK, 3)));
        community.mute(1, 0);

        assertEquals(RefusalCode.NONE, community.describe(GuildAdmission.BY_INVITATION, "kind"));
        assertEquals(RefusalCode.NONE, community.nameOfficers("Officer"));
        assertEquals(List.of(""), community.textsOf(() -> community.change(1, GuildAction.KICK, 2)));
    }

    @Test
    void shouldHoldTheMuteOfAChannelOnlyInItsGroup()
    {
        community.found();
        community.formParty();
        community.mute(1, ChatChannels.of(ChatKind.GUILD, community.guildId));
        assertEquals(RefusalCode.MUTED, community.nameOfficers("rude"));
        assertEquals(RefusalCode.NONE, community.share(4));

        community.mute(1, ChatChannels.of(ChatKind.PARTY, 1));
        assertEquals(RefusalCode.MUTED, community.share(4));
    }

    @Test
    void shouldLetAMutedPlayerPlayAndRank()
    {
        community.mute(1, 0);
        community.formParty();
        community.score(1);

        assertEquals(RefusalCode.MUTED, community.share(4));
        assertEquals(RefusalCode.NONE, community.share(0));
        assertEquals(RefusalCode.NONE, community.joinOrCreate(1, BooleanType.TRUE));
        assertEquals(List.of(1L), community.ranked(LeaderboardView.TOP));
    }

    @Test
    void shouldHoldAMuteOnlyInChatBelowLevelSix()
    {
        final Community old = new Community(FeatureLevel.WORLD);
        old.mute(1, 0);

        assertEquals(RefusalCode.NONE, old.name(1, 0, "rude"));
    }

    @Test
    void shouldLetAnOperatorReplaceAllTextsOrNone()
    {
        community.found();
        community.nameOfficers("rude");
        community.name(2, 0, "taken");

        assertEquals(List.of(), community.textsOf(() ->
            assertEquals(RefusalCode.GUILD_NAME_TAKEN, community.overrule("taken"))));
        assertEquals(List.of("larks", "", "Leader", "Officer", "Member"),
            community.textsOf(() -> community.overrule("larks")));
        assertEquals(List.of("larks", "taken", "owls"), community.rows("guilds", "name"));
    }

    @Test
    void shouldKeepANameThatAnOperatorHasReplacedFromPlayersForADay()
    {
        community.found();
        community.overrule("larks");
        community.log.addRestoredReplica();
        assertEquals(RefusalCode.GUILD_NAME_TAKEN, community.name(2, 0, "owls"));
        assertEquals(RefusalCode.GUILD_NAME_TAKEN, community.name(1, community.guildId, "owls"));

        assertEquals(RefusalCode.NONE, community.overrule("owls"));
        assertEquals(RefusalCode.NONE, community.overrule("owls"));
        assertEquals(List.of("owls", "larks"), community.rows("guilds", "name"));
        community.log.advanceByOneTick(Community.DAY_MS);
        assertEquals(RefusalCode.NONE, community.name(2, 0, "larks"));
    }
}
