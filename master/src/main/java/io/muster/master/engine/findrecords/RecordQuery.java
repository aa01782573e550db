package io.muster.master.engine.findrecords;

import io.muster.codecs.ConditionTest;
import io.muster.codecs.FindRecordsDecoder;
import io.muster.codecs.GameTypes;
import io.muster.codecs.Keyword;
import io.muster.codecs.RefusalCode;
import io.muster.master.engine.query.Query;
import io.muster.master.engine.slab.Field;
import io.muster.master.engine.slab.Hash64;
import io.muster.master.engine.slab.Slab;
import io.muster.master.engine.slab.TextKey;
import io.muster.master.engine.table.Column;
import org.agrona.concurrent.UnsafeBuffer;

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

/**
 * Converts a {@code FindRecords} message into a query of a table. Objects are reused.
 * <p>
 * A continuation contains two hashes. The hash of the conditions rejects a continuation of another query. The hash of
 * the fields that they refer to expires a continuation when a later build or another declaration maps the same names to
 * other fields. Nothing else matters, so any replica accepts a continuation, even after a restore.
 */
final class RecordQuery
{
    /** Maximum number of conditions in a message. */
    static final int CONDITIONS_MAX = 8;

    /** Raise this number when the same conditions and fields return rows in another order than before. */
    private static final long LAYOUT = 1;

    private final Query query = new Query();
    private final ColumnSelection columns = new ColumnSelection();
    private final UnsafeBuffer keywords = new UnsafeBuffer(new byte[CONDITIONS_MAX * Keyword.LENGTH_MAX]);
    private FindRecordsDecoder request;
    private SearchableTable searchable;
    private int type;
    private int textOffset;
    private int textLength;
    private int keywordsLength;
    private long attributesSet;
    private long tags;
    private long wordsHash;
    private long fieldsHash;

    /** Returns the query, if the message was not refused. Valid for as long as the message. */
    Query query()
    {
        return query;
    }

    /** Returns the requested columns. */
    ColumnSelection columns()
    {
        return columns;
    }

    /** Returns the {@code queryHash} for continuations. */
    long wordsHash()
    {
        return wordsHash;
    }

    /** Returns the {@code epoch} for continuations. */
    long fieldsHash()
    {
        return fieldsHash;
    }

    /**
     * Reads a message that has passed the frame check.
     *
     * @param gameType number of the requested game type, or 0 for all.
     * @return NONE, or the reason for a refusal.
     */
    RefusalCode read(final FindRecordsDecoder message, final SearchableTable newTable, final int gameType)
    {
        request = message;
        wordsHash = Hash64.of(Hash64.of(message.table(), message.orderBy()), gameType);
        begin(newTable, gameType);
        if (message.recordsMax() < 1 || message.recordsMax() > Query.PAGE_MAX)
        {
            return LIMIT_OUT_OF_RANGE;
        }
        query.limit(message.recordsMax());
        final boolean areColumnsKnown = readBehindConditions();
        final RefusalCode refusal = areColumnsKnown ? addConditions() : FIELD_UNKNOWN;
        if (refusal != NONE || !addOrder())
        {
            return refusal == NONE ? FIELD_UNKNOWN : refusal;
        }
        addBits();
        return readContinuation();
    }

    /** Begins a query whose only condition is the game type, unless that is 0. */
    void begin(final SearchableTable newTable, final int gameType)
    {
        searchable = newTable;
        type = gameType;
        attributesSet = 0;
        tags = 0;
        keywordsLength = 0;
        fieldsHash = LAYOUT;
        query.reset();
        if (type != 0)
        {
            query.equalTo(useField(searchable.games().typeField()), type);
        }
    }

    /** Reads the columns and the text of the query. False if a column is unknown. */
    private boolean readBehindConditions()
    {
        request.sbeRewind();
        final FindRecordsDecoder.ConditionsDecoder conditions = request.conditions();
        while (conditions.hasNext())
        {
            conditions.next();
        }
        final boolean areColumnsKnown = columns.read(request.columns(), searchable);
        textOffset = request.limit() + FindRecordsDecoder.textHeaderLength();
        textLength = request.textLength();
        for (int at = 0; at < textLength; at += Long.BYTES)
        {
            wordsHash = Hash64.of(wordsHash, TextKey.word(request.buffer(), textOffset, textLength, at));
        }
        return areColumnsKnown;
    }

    private RefusalCode addConditions()
    {
        request.sbeRewind();
        final FindRecordsDecoder.ConditionsDecoder conditions = request.conditions();
        if (conditions.count() > CONDITIONS_MAX)
        {
            return CONDITIONS_TOO_MANY;
        }
        RefusalCode refusal = NONE;
        while (refusal == NONE && conditions.hasNext())
        {
            final FindRecordsDecoder.ConditionsDecoder condition = conditions.next();
            wordsHash = Hash64.of(wordsHash, Hash64.of(condition.field(), condition.testRaw()));
            wordsHash = Hash64.of(wordsHash, Hash64.of(condition.low(), condition.high()));
            refusal = add(condition.field(), condition.testRaw(), condition.low(), condition.high());
        }
        return refusal;
    }

    /** Adds a condition. The test TEXT needs the text of a message, so only {@link #read} may pass it. */
    RefusalCode add(final long name, final int test, final long low, final long high)
    {
        if (test == ConditionTest.TAGGED.value())
        {
            return addTag(name);
        }
        if (test != ConditionTest.EQUAL.value() && test != ConditionTest.RANGE.value() &&
            test != ConditionTest.TEXT.value())
        {
            return QUERY_MALFORMED;
        }
        if (test == ConditionTest.RANGE.value() && low > high)
        {
            return RANGE_IMPOSSIBLE;
        }
        final Column column = searchable.find(name);
        return column == null ? addToAttribute(name, test, low, high) : addToField(column, test, low, high);
    }

    private RefusalCode addToField(final Column column, final int test, final long low, final long high)
    {
        if (test == ConditionTest.TEXT.value())
        {
            return column.field().isText() ? addText(column.field()) :
                column.type() == Column.ColumnType.GAME_TYPE ? addGameType(column.field()) : FIELD_UNKNOWN;
        }
        if (column.field().isText() && test == ConditionTest.EQUAL.value())
        {
            return addKeyword(column.field(), low);
        }
        if (column.holdsNumbers())
        {
            addNumber(column.field(), test, low, high);
            return NONE;
        }
        if (!column.holdsWords() || test != ConditionTest.EQUAL.value())
        {
            return FIELD_UNKNOWN;
        }
        final int number = column.numberOf(low);
        if (number < 0)
        {
            return KEYWORD_MALFORMED;
        }
        query.equalTo(useField(column.field()), number);
        return NONE;
    }

    private RefusalCode addText(final Field field)
    {
        if (textLength > field.bytes())
        {
            return TEXT_TOO_LONG;
        }
        query.equalTo(useField(field), request.buffer(), textOffset, textLength);
        return NONE;
    }

    /** No record has a game type that no node has ever offered. */
    private RefusalCode addGameType(final Field field)
    {
        if (textLength > GameTypes.LENGTH)
        {
            return TEXT_TOO_LONG;
        }
        final int number = searchable.gameTypes().numberOf(
            TextKey.word(request.buffer(), textOffset, textLength, 0),
            TextKey.word(request.buffer(), textOffset, textLength, Long.BYTES));
        query.equalTo(useField(field), number == 0 ? -1 : number);
        return NONE;
    }

    /** A caller that does not know the table sends a short text as a word. */
    private RefusalCode addKeyword(final Field field, final long keyword)
    {
        if (!Keyword.isKeyword(keyword))
        {
            return KEYWORD_MALFORMED;
        }
        final int offset = keywordsLength;
        keywordsLength += Keyword.put(keywords, offset, keyword);
        query.equalTo(useField(field), keywords, offset, keywordsLength - offset);
        return NONE;
    }

    private void addNumber(final Field field, final int test, final long low, final long high)
    {
        final boolean isRange = test == ConditionTest.RANGE.value();
        query.between(useField(field), low, isRange ? high : low);
    }

    private RefusalCode addToAttribute(final long name, final int test, final long low, final long high)
    {
        final int attribute = attribute(name);
        if (attribute < 0 || test == ConditionTest.TEXT.value())
        {
            return FIELD_UNKNOWN;
        }
        if (searchable.games().holdsWords(type, attribute))
        {
            if (test != ConditionTest.EQUAL.value())
            {
                return FIELD_UNKNOWN;
            }
            if (!Keyword.isKeyword(low))
            {
                return KEYWORD_MALFORMED;
            }
        }
        attributesSet |= 1L << attribute;
        addNumber(searchable.games().attributeField(attribute), test, low, high);
        return NONE;
    }

    private RefusalCode addTag(final long name)
    {
        final int tag = type == 0 ? -1 : searchable.games().tag(type, name);
        if (tag < 0)
        {
            return FIELD_UNKNOWN;
        }
        tags |= 1L << tag;
        return NONE;
    }

    /** Adds the order. Instances without the attribute to sort by are excluded. */
    private boolean addOrder()
    {
        if (request.orderBy() == Keyword.NONE)
        {
            return true;
        }
        final Column column = searchable.find(request.orderBy());
        if (column != null)
        {
            query.orderBy(useField(column.field()));
            return column.canOrder();
        }
        final int attribute = attribute(request.orderBy());
        if (attribute < 0)
        {
            return false;
        }
        attributesSet |= 1L << attribute;
        query.orderBy(useField(searchable.games().attributeField(attribute)));
        return true;
    }

    /** Adds the attributes and tags that the conditions require. Call this once, after the last condition. */
    void addBits()
    {
        if (attributesSet != 0)
        {
            query.tagged(useField(searchable.games().attributesSetField()), attributesSet);
            fieldsHash = Hash64.of(fieldsHash, attributesSet);
        }
        if (tags != 0)
        {
            query.tagged(useField(searchable.games().tagsField()), tags);
            fieldsHash = Hash64.of(fieldsHash, tags);
        }
    }

    private RefusalCode readContinuation()
    {
        final boolean isFirst =
            (request.epoch() | request.queryHash() | request.afterValue() | request.afterKey()) == 0;
        if (isFirst)
        {
            return NONE;
        }
        final long keyMax = request.orderBy() == Keyword.NONE ? Slab.RECORDS_MAX : Long.MAX_VALUE - 1;
        if (request.queryHash() != wordsHash || request.afterKey() < 0 || request.afterKey() > keyMax)
        {
            return CONTINUATION_FOREIGN;
        }
        query.after(request.afterValue(), request.afterKey());
        return request.epoch() == fieldsHash ? NONE : CONTINUATION_EXPIRED;
    }

    /** Returns the attribute with a name. Names are only defined for a game type. */
    private int attribute(final long name)
    {
        return type == 0 ? -1 : searchable.games().attribute(type, name);
    }

    private Field useField(final Field field)
    {
        fieldsHash = Hash64.of(fieldsHash, (long)field.offset() << Integer.SIZE | field.bytes());
        return field;
    }
}
