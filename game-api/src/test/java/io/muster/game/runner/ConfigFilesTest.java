package io.muster.game.runner;

import io.muster.game.Config;
import io.muster.game.Game;
import io.muster.game.GameType;
import io.muster.game.json.JsonText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

class ConfigFilesTest
{
    private static final String VALID = """
        \uFEFF// Prices of the shop.\r
        { "isOpen": true, "seed": -9223372036854775808, /* two
          lines */ "packs": [
            { "name": "a \\"b\\"\\u00e9\\n", "price": 10, "chance": 5e-2 },
            { "name": "b", "price": 45, "chance": 1, "inner": null },
          ],
          "weights": { "RARE": 0.1, "COMMON": 2 },
        }
        """;

    @TempDir
    private Path directory;

    enum Rarity
    {
        COMMON, RARE
    }

    @Config
    record ShopPrices(boolean isOpen, long seed, List<Pack> packs, @Config.Public Map<Rarity, Float> weights)
    {
    }

    record Pack(@Config.Public String name, @Config.Public int price, double chance, Optional<Pack> inner)
    {
        Pack
        {
            if (price < 1)
            {
                throw new IllegalArgumentException("a pack must cost something");
            }
        }
    }

    @Config("odd")
    record WithArray(Optional<int[]> numbers)
    {
    }

    record Type(String name, int seatsMax, Game newGame, List<Class<?>> configs) implements GameType
    {
    }

    @Test
    void shouldReadAFileThatPeopleHaveWritten()
    {
        final ShopPrices prices = read(VALID);

        assertEquals(new ShopPrices(true, Long.MIN_VALUE, List.of(new Pack("a \"b\"\u00e9\n", 10, 0.05,
            Optional.empty()), new Pack("b", 45, 1, Optional.empty())), Map.of(Rarity.RARE, 0.1f, Rarity.COMMON, 2f)),
            prices);
        assertEquals(List.of(Rarity.RARE, Rarity.COMMON), List.copyOf(prices.weights.keySet()));
        assertThrows(UnsupportedOperationException.class, prices.packs::clear);
        assertThrows(UnsupportedOperationException.class, prices.weights::clear);
    }

    @Test
    void shouldReadTheSpellingsOfExportsAndEditors()
    {
        for (final String price : List.of("45.0", "4.5e1", "4.50E+01", "\"45\"", "45# gems\n", "\u00A045\u200B"))
        {
            assertEquals(read(VALID), read(VALID.replace("45", price)), price);
        }
        assertEquals(read(VALID), read(VALID.replace("\"isOpen\"", "\"$schema\": \"a.json\", \"isOpen\"")));
        assertError("45", "45.5", "5: packs[1].price must be a whole number, not 45.5");
        assertError("45", "1e-999999999", "5: packs[1].price must be a whole number, not 1e-999999999");
        assertError("45", "4.000",
            "5: packs[1].price must be a whole number without a separator of thousands, not 4.000");
    }

    @Test
    void shouldKeepTheValuesOfAStoredVersionWithLeadingZeros()
    {
        record Levels(List<Integer> levels)
        {
        }

        final String json = "{\"levels\": [1,000, 2,500]}";

        assertEquals(new Levels(List.of(1, 0, 2, 500)),
            new ConfigReader(JsonText.of("a.json", json), false).readFile(Levels.class));
        assertTrue(assertThrows(IllegalArgumentException.class,
            () -> new ConfigReader(JsonText.of("a.json", json), true).readFile(Levels.class))
            .getMessage().startsWith("a.json:1: 000 is no number of JSON"));
    }

    @Test
    void shouldNameTheLineAndTheFieldOfEachError()
    {
        assertError("45", "\"ten\"", "5: packs[1].price must be a whole number, not \"ten\"");
        assertError("45", "2147483648", "5: packs[1].price must be from -2147483648 to 2147483647, not 2147483648");
        assertError("45", "0", "5: packs[1] is invalid: a pack must cost something");
        assertError("45,", "45", "5: not JSON: a comma or } must follow, not \"chance\"");
        assertError("\"price\": 45,", "", "5: packs[1].price is missing");
        assertError("\"price\": 45", "\"prise\": 45", "5: packs[1].prise is unknown; did you mean price?");
        assertError("\"seed\"", "\"x\"", "2: x is unknown; the fields are isOpen, seed, packs, weights");
        assertError("COMMON", "RARE", "7: weights.RARE is there twice");
        assertError("COMMON", "EPIC", "7: a key of weights must be one of \"COMMON\", \"RARE\", not \"EPIC\"");
        assertError("0.1", "1e39", "7: weights.RARE must be within the range of a float, not 1e39");
        assertError("true", "null", "2: isOpen must be true or false, not null");
        assertError("*/", "", "2: the comment has no end");
        assertError("2 },\n}", "2 }}}",
            "7: text follows the end of the JSON value; look for a brace or bracket that closes early");
        assertError(VALID, "", "1: the file must be an object in { }, not the end of the file");
        assertError("null", "{\"inner\":".repeat(99), "5: the text is nested deeper than 32 levels");
    }

    @Test
    void shouldRejectAMissingOrLargeFileAndAMutableType()
    {
        assertTrue(errorOf(ShopPrices.class).startsWith("config/shop-prices.json: the file is missing"));
        assertTrue(errorOf(WithArray.class).startsWith("config/odd.json: WithArray.numbers cannot be a"));
        assertEquals("config/shop-prices.json: the file is larger than 1 MiB",
            assertThrows(IllegalArgumentException.class, () -> check(" ".repeat(1 << 20) + VALID)).getMessage());
    }

    @Test
    void shouldNameTheRemedyForAnotherEncoding()
    {
        assertEquals("config/shop-prices.json: the text is not UTF-8; save the file as UTF-8",
            assertThrows(IllegalArgumentException.class, () -> check(VALID.getBytes("UTF-16"))).getMessage());
    }

    @Test
    void shouldShowOnlyThePublicPartAndLetTheClassesBeUnloaded() throws Exception
    {
        final WeakReference<ClassLoader> loader = check(VALID);

        System.gc();

        assertNull(loader.get());
    }

    private WeakReference<ClassLoader> check(final String json) throws Exception
    {
        return check(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Checks the file with classes of their own, as those of a version are. */
    private WeakReference<ClassLoader> check(final byte[] json) throws Exception
    {
        final Path folder = Files.createDirectories(directory.resolve("muster/config"));
        Files.write(folder.resolve("shop-prices.json"), json);
        final URL[] path =
            { directory.toUri().toURL(), ConfigFilesTest.class.getProtectionDomain().getCodeSource().getLocation() };
        try (URLClassLoader loader = new URLClassLoader(path, ConfigFilesTest.class.getClassLoader())
        {
            @Override
            protected Class<?> loadClass(final String name, final boolean resolve) throws ClassNotFoundException
            {
                return name.contains("ConfigFilesTest") ? findClass(name) : super.loadClass(name, resolve);
            }
        })
        {
            assertEquals(Map.of("shop-prices", "{\"packs\":[{\"name\":\"a \\\"b\\\"\u00e9\\u000a\",\"price\":10}," +
                "{\"name\":\"b\",\"price\":45}],\"weights\":{\"RARE\":0.1,\"COMMON\":2.0}}"),
                ConfigFiles.check(new Type("shop", 1, null, List.of(loader.loadClass(ShopPrices.class.getName())))));
            return new WeakReference<>(loader);
        }
    }

    private static String errorOf(final Class<?> record)
    {
        return assertThrows(IllegalArgumentException.class, () -> ConfigFiles.valueOf(record)).getMessage();
    }

    private static void assertError(final String valid, final String invalid, final String message)
    {
        assertEquals("prices.json:" + message,
            assertThrows(IllegalArgumentException.class, () -> read(VALID.replace(valid, invalid))).getMessage());
    }

    private static ShopPrices read(final String json)
    {
        return (ShopPrices)new ConfigReader(JsonText.of("prices.json", json), true).readFile(ShopPrices.class);
    }
}
