package io.muster.game.runner;

import io.muster.game.Document;
import io.muster.game.Saved;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

class SavedDocumentsTest
{
    @Saved("hero")
    record First(String title, List<Item> bag)
    {
    }

    @Saved("hero")
    record Bag(List<Item> bag)
    {
    }

    record Item(String kind)
    {
    }

    @Saved(value = "hero", version = 2)
    record Second(String name, int lives, List<WornItem> bag)
    {
        static Second initial()
        {
            return new Second("nobody", 3, List.of());
        }

        static void upgrade(final int from, final Map<String, Object> fields)
        {
            fields.put("name", fields.getOrDefault("title", "nobody"));
        }
    }

    record WornItem(String kind, int wear)
    {
    }

    @Saved("hero")
    record Gold(long purse, List<Price> prices)
    {
    }

    record Price(long amount)
    {
    }

    @Saved(value = "hero", version = 2)
    record Cents(long purse, List<Price> prices)
    {
        static void upgrade(final int from, final Map<String, Object> fields)
        {
            fields.compute("purse", (name, gold) -> 100 * (Long)gold);
        }
    }

    @Saved(value = "hero", version = 2)
    record PricesInCents(long purse, List<Price> prices)
    {
        @SuppressWarnings("unchecked")
        static void upgrade(final int from, final Map<String, Object> fields)
        {
            ((List<Map<String, Object>>)fields.get("prices"))
                .forEach((it) -> it.put("amount", 100 * (Long)it.get("amount")));
        }
    }

    @Saved(value = "hero", version = 2)
    record Ranked(long purse, List<Price> prices, long rank)
    {
        static void upgrade(final int from, final Map<String, Object> fields)
        {
            fields.put("rank", (Long)fields.get("purse") / 10);
        }
    }

    private static Document documentOf(final String text)
    {
        return new Document("hero", Saved.MAIN, 1, new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void shouldUpgradeAnOldDocumentAndGiveNewFieldsTheirDefaults()
    {
        final Document old = documentOf(SavedDocuments.write(new First("Zoë", List.of(new Item("axe"))), null));

        assertEquals(new Second("Zoë", 3, List.of(new WornItem("axe", 0))), SavedDocuments.read(Second.class, old));
        assertEquals(Second.initial(), SavedDocuments.read(Second.class, null));
    }

    @Test
    void shouldKeepTheFieldsOfANewerVersionThroughARollback()
    {
        final Document newer = documentOf(SavedDocuments.write(
            new Second("Zoë", 1, List.of(new WornItem("axe", 9), new WornItem("bow", 4))), null));

        final Document rewritten = documentOf(SavedDocuments.write(new Bag(List.of(new Item("bow"))), newer));

        assertEquals(
            new Second("Zoë", 1, List.of(new WornItem("bow", 4))), SavedDocuments.read(Second.class, rewritten));
    }

    @Test
    void shouldNotReadAFieldThatALaterVersionHasRenamed()
    {
        final Document old = documentOf(SavedDocuments.write(new First("Zoë", List.of()), null));
        final Document newer = documentOf(SavedDocuments.write(new Second("Max", 1, List.of()), old));

        assertThrows(SavedDocuments.Unreadable.class, () -> SavedDocuments.read(First.class, newer));
    }

    @Test
    void shouldNotReadAFieldWhoseMeaningALaterVersionHasChanged()
    {
        final List<Price> prices = List.of(new Price(300));
        for (final Record later : List.of(new Cents(0, prices), new PricesInCents(7, prices)))
        {
            final Document ofNewPlayer = documentOf(SavedDocuments.write(later, null));

            assertEquals(later, SavedDocuments.read(later.getClass(), ofNewPlayer));
            assertThrows(SavedDocuments.Unreadable.class, () -> SavedDocuments.read(Gold.class, ofNewPlayer));
        }
    }

    @Test
    void shouldReadADocumentToWhichALaterVersionHasAddedAComputedField()
    {
        final Document later = documentOf(SavedDocuments.write(new Ranked(70, List.of(), 2), null));

        assertEquals(new Gold(70, List.of()), SavedDocuments.read(Gold.class, later));
    }

    @ParameterizedTest
    @ValueSource(strings =
        { "", "[]", "{\"title\": 7}", "{\"bag\": [1]}", "{\"$version\": \"one\"}", "{\"title\": \"" })
    void shouldNeitherReadNorReplaceADocumentThatDoesNotFit(final String text)
    {
        assertThrows(SavedDocuments.Unreadable.class, () -> SavedDocuments.read(First.class, documentOf(text)));
        assertThrows(
            SavedDocuments.Unreadable.class, () -> SavedDocuments.write(new First("", List.of()), documentOf(text)));
    }
}
