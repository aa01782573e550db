package io.muster.operations.find;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.Keyword;
import io.muster.node.error.CodedException;
import io.muster.node.error.ErrorCode;
import io.muster.operations.find.QueryConditions.Condition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class QueryConditionsTest
{
    @Test
    void shouldParseEveryKindOfCondition()
    {
        final QueryConditions where = new QueryConditions(
            "type=arena state=running free>0 map=dust rating=-10..20 tag=ranked id=7");

        assertEquals("arena", where.gameType);
        assertEquals(List.of(
            equal("state", Keyword.of("running")),
            range("seats-free", 1, Long.MAX_VALUE),
            equal("map", Keyword.of("dust")),
            range("rating", -10, 20),
            new Condition(Keyword.of("ranked"), ConditionTest.TAGGED, 0, 0),
            equal("id", 7)), where.conditions);
    }

    @Test
    void shouldParseBounds()
    {
        assertEquals(List.of(
            range("id", Long.MIN_VALUE, 4),
            range("id", Long.MIN_VALUE, 5),
            range("id", 6, Long.MAX_VALUE),
            range("id", 5, Long.MAX_VALUE)), new QueryConditions("id<5 id<=5 id>5 id>=5").conditions);
    }

    @ParameterizedTest
    @ValueSource(strings = {"name='Ann B'", "name=\"Ann B\" "})
    void shouldParseANameWithSpaces(final String terms)
    {
        final QueryConditions where = new QueryConditions(terms);

        assertEquals("Ann B", where.text);
        assertEquals(List.of(new Condition(Keyword.of("name"), ConditionTest.TEXT, 0, 0)), where.conditions);
    }

    @Test
    void shouldParseQuotedDigitsAsAWord()
    {
        assertEquals(List.of(equal("map", Keyword.of("10"))), new QueryConditions("map='10'").conditions);
        assertEquals("42", new QueryConditions("name=42").text);
    }

    @Test
    void shouldParseAnEmptyText()
    {
        assertTrue(new QueryConditions("  ").conditions.isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "free", "free>", "free>some", "state=Running", "tag>ranked", "tag=Ranked", "type>arena", "Id=7", "=7",
        "id=7 and free>0", "rating=5..", "name=ann name=bob", "map='dust'name=ann", "id=99999999999999999999"})
    void shouldReportAnInvalidTerm(final String terms)
    {
        final CodedException refused = assertThrows(CodedException.class, () -> new QueryConditions(terms));

        assertEquals(ErrorCode.OPTION_INVALID, refused.error());
        assertTrue(refused.getMessage().contains("is not understood; write field=word"), refused.getMessage());
    }

    private static Condition equal(final String field, final long value)
    {
        return new Condition(Keyword.of(field), ConditionTest.EQUAL, value, 0);
    }

    private static Condition range(final String field, final long low, final long high)
    {
        return new Condition(Keyword.of(field), ConditionTest.RANGE, low, high);
    }

    @Test
    void shouldReadSeparatedThousandsAndRefuseASecondType()
    {
        assertEquals(new QueryConditions("id=1000 load=2000..3000").conditions,
            new QueryConditions("id=1_000 load=2_000..3_000").conditions);
        assertThrows(CodedException.class, () -> new QueryConditions("type=arena type=lobby"));
    }
}
