package io.muster.master.engine.findrecords;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.query.ResultPage;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.table.ResultColumn;
import io.muster.master.engine.table.Table;
import io.muster.master.engine.table.TableDefinition;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

import static io.muster.codecs.RefusalCode.CONDITIONS_TOO_MANY;
import static io.muster.codecs.RefusalCode.CONTINUATION_EXPIRED;
import static io.muster.codecs.RefusalCode.CONTINUATION_FOREIGN;
import static io.muster.codecs.RefusalCode.FIELD_UNKNOWN;
import static io.muster.codecs.RefusalCode.KEYWORD_MALFORMED;
import static io.muster.codecs.RefusalCode.LIMIT_OUT_OF_RANGE;
import static io.muster.codecs.RefusalCode.NONE;
import static io.muster.codecs.RefusalCode.QUERY_MALFORMED;
import static io.muster.codecs.RefusalCode.RANGE_IMPOSSIBLE;
import static io.muster.codecs.RefusalCode.TEXT_TOO_LONG;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** Tests of FindRecords messages with a table of known records. */
class RecordQueryTest
{
    private static final int ARENA = 7;
    private static final TableDefinition INSTANCES = new TableDefinition("instances", 1, 64);
    private static final Field ID = INSTANCES.id("id", 0, 8);
    private static final Field TYPE = INSTANCES.internal("type", 8, 4, IndexDefinition.Kind.GROUP);
    private static final Field FREE = INSTANCES.number("seats-free", 12, 4, IndexDefinition.Kind.SORTED);
    private static final Field STATE = INSTANCES.words("state", 16, List.of("", "starting", "running"));
    private static final Field SET = INSTANCES.internal("set", 17, 1);
    private static final Field TAGS = INSTANCES.internal("tags", 24, 8, IndexDefinition.Kind.BITMAP);
    private static final Field MAP = INSTANCES.internal("attribute0", 32, 8);
    private static final Field RATING = INSTANCES.internal("attribute1", 40, 8, IndexDefinition.Kind.SORTED);
    private static final Field NAME = INSTANCES.number("name", 48, 16, IndexDefinition.Kind.UNIQUE_TEXT);

    private final Table table = new Table(INSTANCES, 1_000);
    private final FakeAttributes games = new FakeAttributes();
    private final SearchableTable searchable = new SearchableTable(table, null, games);
    private final RecordQuery query = new RecordQuery();

    /** Ids 1 to 60: every third is of another game; 0 to 9 free seats; arenas have a map, every other one a rating. */
    @BeforeEach
    void fill()
    {
        for (int i = 1; i <= 60; i++)
        {
            final int slot = table.allocate();
            final Slab slab = table.slab();
            final boolean isArena = i % 3 != 0;
            final byte[] name = ("room-" + i).getBytes(StandardCharsets.UTF_8);
            slab.put(slot, ID, i);
            slab.put(slot, TYPE, isArena ? ARENA : 1);
            slab.put(slot, FREE, i % 10);
            slab.put(slot, STATE, 1 + i % 2);
            slab.put(slot, MAP, isArena ? Keyword.of(i % 4 == 0 ? "dust" : "aztec") : 0);
            slab.put(slot, RATING, isArena && i % 2 == 0 ? 10 * i : 0);
            slab.put(slot, SET, isArena ? 1 + (i % 2 == 0 ? 2 : 0) : 0);
            slab.put(slot, TAGS, isArena && i % 5 == 0 ? 1 : 0);
            slab.putText(slot, NAME, new UnsafeBuffer(name), 0, name.length);
            table.link(slot);
        }
    }

    @Test
    void shouldFindByEachKindOfCondition()
    {
        assertEquals(List.of(17L), idsOf(find().equal("id", 17)));
        assertEquals(List.of(8L, 16L, 18L), idsOf(find().equal("state", "starting").range("seats-free", 6, 8)).stream()
            .filter((id) -> id < 20 && id != 6).toList());
        assertEquals(List.of(42L), idsOf(find().text("name", "room-42")));
        assertEquals(List.of(42L), idsOf(find().equal("name", "room-42")));
        assertEquals(List.of(4L, 8L, 16L, 20L, 28L, 32L, 40L, 44L, 52L, 56L), idsOf(arena().equal("map", "dust")));
        assertEquals(List.of(20L, 40L), idsOf(arena().equal("map", "dust").tagged("ranked")));
        assertEquals(List.of(50L, 52L), idsOf(arena().range("rating", 500, 530)));
    }

    @Test
    void shouldExcludeRecordsWithoutARequiredAttribute()
    {
        assertEquals(List.of(2L, 4L, 8L), idsOf(arena().range("rating", -100, 100)).subList(0, 3));
        assertEquals(List.of(2L, 4L, 8L), idsOf(arena().orderBy("rating").limit(3)));
    }

    @Test
    void shouldSortByANumberWithoutAnIndex()
    {
        assertEquals(List.of(1L, 11L, 21L, 31L), idsOf(find().equal("seats-free", 1).orderBy("id").limit(4)));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 101, 255})
    void shouldRefuseALimitOutOfRange(final int limit)
    {
        assertEquals(LIMIT_OUT_OF_RANGE, refusalOf(find().limit(limit)));
    }

    @Test
    void shouldRefuseUnknownFields()
    {
        assertEquals(FIELD_UNKNOWN, refusalOf(find().equal("colour", 1)));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().orderBy("colour")));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().equal("map", "dust")), "an attribute without its game");
        assertEquals(FIELD_UNKNOWN, refusalOf(find().orderBy("rating")), "an attribute without its game");
        assertEquals(FIELD_UNKNOWN, refusalOf(find().tagged("ranked")), "a tag without its game");
        assertEquals(FIELD_UNKNOWN, refusalOf(arena().equal("colour", 1)));
        assertEquals(FIELD_UNKNOWN, refusalOf(arena().tagged("map")), "an attribute is no tag");
        assertEquals(FIELD_UNKNOWN, refusalOf(arena().equal("ranked", 1)), "a tag is no attribute");
    }

    @Test
    void shouldRefuseConditionsThatTheFieldDoesNotSupport()
    {
        assertEquals(KEYWORD_MALFORMED, refusalOf(find().equal("name", 40)));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().range("name", 1, 2)));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().text("id", "17")));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().range("state", 1, 2)));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().orderBy("name")));
        assertEquals(FIELD_UNKNOWN, refusalOf(find().orderBy("state")));
        assertEquals(FIELD_UNKNOWN, refusalOf(arena().range("map", 1, 2)));
        assertEquals(FIELD_UNKNOWN, refusalOf(arena().text("map", "dust")));
    }

    @Test
    void shouldRefuseAnUnknownWord()
    {
        assertEquals(KEYWORD_MALFORMED, refusalOf(find().equal("state", "sleeping")));
        assertEquals(KEYWORD_MALFORMED, refusalOf(find().equal("state", 0)));
        assertEquals(KEYWORD_MALFORMED, refusalOf(arena().equal("map", 40)));
    }

    @Test
    void shouldRefuseAnImpossibleRange()
    {
        assertEquals(RANGE_IMPOSSIBLE, refusalOf(find().range("seats-free", 3, 2)));
        assertEquals(RANGE_IMPOSSIBLE, refusalOf(arena().range("rating", 1, -1)));
    }

    @Test
    void shouldRefuseATextThatIsLongerThanTheField()
    {
        assertEquals(NONE, refusalOf(find().text("name", "a".repeat(16))));
        assertEquals(TEXT_TOO_LONG, refusalOf(find().text("name", "a".repeat(17))));
    }

    @Test
    void shouldRefuseNineConditions()
    {
        final FindRecordsBuilder find = arena();
        for (int i = 0; i < RecordQuery.CONDITIONS_MAX; i++)
        {
            find.range("rating", 0, i + 1);
        }
        assertEquals(NONE, refusalOf(find.orderBy("rating")), "eight, the type and the attribute");
        assertEquals(CONDITIONS_TOO_MANY, refusalOf(find.equal("id", 1)));
    }

    @Test
    void shouldRefuseAnUnknownCondition()
    {
        assertEquals(QUERY_MALFORMED, refusalOf(find().condition("id", ConditionTest.NULL_VAL, 1, 1)));
    }

    @Test
    void shouldRefuseTheContinuationOfAnotherQuery()
    {
        read(arena().equal("map", "dust"));
        final long words = query.wordsHash();
        final long fields = query.fieldsHash();

        assertEquals(NONE, refusalOf(arena().equal("map", "dust").after(fields, words, 0, 4)));
        assertEquals(NONE, refusalOf(arena().equal("map", "dust").limit(7).after(fields, words, 0, 4)), "other limit");
        assertEquals(CONTINUATION_FOREIGN, refusalOf(arena().equal("map", "aztec").after(fields, words, 0, 4)));
        assertEquals(CONTINUATION_FOREIGN, refusalOf(find().after(fields, words, 0, 4)));
        assertEquals(CONTINUATION_FOREIGN, refusalOf(arena().equal("map", "dust").after(fields, words, 0, -1)));
        assertEquals(CONTINUATION_FOREIGN,
            refusalOf(arena().equal("map", "dust").after(fields, words, 0, Long.MAX_VALUE)));
    }

    @Test
    void shouldRefuseTheContinuationOfAnEarlierEpoch()
    {
        read(arena().range("rating", 0, 100));
        final long words = query.wordsHash();
        final long fields = query.fieldsHash();

        games.areSwapped = true;

        assertEquals(CONTINUATION_EXPIRED, refusalOf(arena().range("rating", 0, 100).after(fields, words, 0, 4)));
    }

    private static FindRecordsBuilder find()
    {
        return new FindRecordsBuilder("instances");
    }

    private static FindRecordsBuilder arena()
    {
        return find().of("arena");
    }

    private RefusalCode read(final FindRecordsBuilder find)
    {
        final FindRecordsDecoder message = find.decoded();
        return query.read(message, searchable, message.gameType().equals("arena") ? ARENA : 0);
    }

    private RefusalCode refusalOf(final FindRecordsBuilder find)
    {
        return read(find);
    }

    private List<Long> idsOf(final FindRecordsBuilder find)
    {
        assertEquals(NONE, read(find));
        final ResultPage page = searchable.search().run(query.query());
        final List<Long> ids = new ArrayList<>();
        for (int i = 0; i < page.size(); i++)
        {
            ids.add(table.slab().get(page.slot(i), ID));
        }
        return ids;
    }

    /** Arenas have a map and a rating, and may be ranked. */
    private static final class FakeAttributes implements SearchableTable.GameAttributes
    {
        private boolean areSwapped;

        @Override
        public List<ResultColumn> columns()
        {
            return List.of();
        }

        @Override
        public int attribute(final int type, final long name)
        {
            final int index = List.of(Keyword.of("map"), Keyword.of("rating")).indexOf(name);
            return type != ARENA || index < 0 ? NONE : areSwapped ? 1 - index : index;
        }

        @Override
        public boolean holdsWords(final int type, final int attribute)
        {
            return !areSwapped && attribute == 0;
        }

        @Override
        public int tag(final int type, final long name)
        {
            return type == ARENA && name == Keyword.of("ranked") ? 0 : NONE;
        }

        @Override
        public Field typeField()
        {
            return TYPE;
        }

        @Override
        public Field attributeField(final int attribute)
        {
            return attribute == 0 ? MAP : RATING;
        }

        @Override
        public Field attributesSetField()
        {
            return SET;
        }

        @Override
        public Field tagsField()
        {
            return TAGS;
        }
    }
}
