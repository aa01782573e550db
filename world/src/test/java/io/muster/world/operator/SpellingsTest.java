package io.muster.world.operator;

import io.muster.codecs.leaderboard.SeasonRewards;
import io.muster.codecs.world.ChatChannels;
import io.muster.node.text.UnitParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

/** Rewards and channels as operators write them. */
class SpellingsTest
{
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "1:coins=100, crown=1 | 1:coins=100,crown=1", "1:coins=1_000 | 1:coins=1000", "1:skin:red=1 | 1:skin:red=1",
        "1:coins=1,000,crown=1 | 1:coins=1000,crown=1", "1:coins=100,2:coins=50 | 1:coins=100 2:coins=50",
        "1: gold bar = 1 000; 2 - 10: Münze=1e3; | 1:gold bar=1000 2-10:Münze=1000", "none | ''",
        "1:a=1,500=3,-.=2 2-3:7=1 | 1:a=1,500=3,-.=2 2-3:7=1" })
    void shouldStoreRewardsInOneForm(final String given, final String stored)
    {
        final SeasonRewards rewards = SeasonRewards.of(given, UnitParser::wholeNumber);

        assertEquals(stored, rewards.text());
        assertEquals(rewards, SeasonRewards.of(stored));
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "coins=1", ",coins=1", "1:coins=1.000", "1:coins=0", "1:coins=-1", "3-2:coins=1", "1:coins=9 2 coins=5",
        "1:coins=9, 2+:coins=5", "1:crown 2:coins=5", "1:coins=9,crown", "1:2:coins=5" })
    void shouldRefuseRewardsThatAreNotClear(final String given)
    {
        assertThrows(IllegalArgumentException.class, () -> SeasonRewards.of(given, UnitParser::wholeNumber));
    }

    @ParameterizedTest
    @ValueSource(strings = { "#lobby", "*", "named:#lobby", "lobby,trade", "a", "--", "seventeen-letters", "guild:x" })
    void shouldRefuseANameThatNoChannelCanHave(final String name)
    {
        assertThrows(IllegalArgumentException.class, () -> ChatChannels.parse(name));
    }

    @Test
    void shouldCleanTheNameOfAChannelAsASessionNodeDoes()
    {
        assertEquals(ChatChannels.parse("ada's café"), ChatChannels.parse("named:Ada\u2019s \u00A0Cafe\u0301"));
    }
}
