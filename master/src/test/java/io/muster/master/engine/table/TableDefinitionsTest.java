package io.muster.master.engine.table;

import io.muster.master.engine.Engine;
import io.muster.master.engine.index.IndexDefinition;
import io.muster.master.engine.settings.EngineSettings;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.slab.Field;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Checks what each table of the engine declares. A new table is checked without a change here. */
@Tag("simulation")
class TableDefinitionsTest
{
    /** {@code DirectoryBytesTest} fills these tables through their directories, which use some indexes sparingly. */
    private static final List<String> FILLED_ELSEWHERE = List.of("users", "instances", "mailboxes");
    private static final int RECORDS_MAX = 300_000;
    private static final List<Integer> ID_STEPS = Boolean.getBoolean("broad") ? List.of(1, 3, 2_000) : List.of(3);
    private static final Tables TABLES = new Engine(EngineSettings.DEFAULT).tables();
    /** Below this size the partly used chunks matter. They are part of the master's reserve. */
    private static final long SMALL_BYTES = 1 << 20;

    static Stream<String> names()
    {
        return IntStream.range(0, TABLES.count()).mapToObj((i) -> TABLES.get(i).definition().name());
    }

    static Stream<String> namesToFill()
    {
        return names().filter((name) -> !FILLED_ELSEWHERE.contains(name));
    }

    @ParameterizedTest
    @MethodSource("names")
    void shouldBeginAtTheLevelOfItsRecordInTheSchema(final String name)
    {
        final TableDefinition definition = definitionOf(name);

        assertEquals(
            Math.max(FeatureLevel.FIRST, FRAMES.sinceVersion(definition.templateId())), definition.firstLevel());
    }

    /** Ids become sparse as records come and go. Each record is a group of its own, for the most groups. */
    @ParameterizedTest
    @MethodSource("namesToFill")
    void shouldTakeNoMoreMemoryThanDeclared(final String name)
    {
        final TableDefinition definition = definitionOf(name);
        final int count = Math.min(RECORDS_MAX, definition.recordsMax(EngineSettings.DEFAULT.values()));
        final long declared = (long)count * definition.recordBytes();
        for (final int idStep : ID_STEPS)
        {
            final Table table = new Table(definition, count);
            for (int i = 1; i <= count; i++)
            {
                add(table, (long)i * idStep);
            }
            assertTrue(table.bytes() <= Math.max(declared, SMALL_BYTES),
                name + " takes " + table.bytes() / (double)count + " bytes a record with ids in steps of " + idStep);
        }
    }

    private static void add(final Table table, final long id)
    {
        final int slot = table.allocate();
        for (final IndexDefinition index : table.indexDefinitions())
        {
            final int bytes = Math.min(Long.BYTES, index.field().bytes());
            final long value = bytes < Integer.BYTES ? id & 0x7F : id;
            table.slab().put(slot, new Field(index.field().name(), index.field().offset(), bytes), value);
        }
        table.link(slot);
    }

    private static TableDefinition definitionOf(final String name)
    {
        return TABLES.get(names().toList().indexOf(name)).definition();
    }
}
