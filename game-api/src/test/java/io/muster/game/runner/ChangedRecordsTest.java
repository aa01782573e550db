package io.muster.game.runner;

import io.muster.game.Account;
import io.muster.game.Change;
import io.muster.game.GameType;
import io.muster.game.Rehearsal;
import io.muster.game.Saved;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static io.muster.game.runner.CompiledProject.classOf;
import static io.muster.game.runner.CompiledProject.documentOf;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** Documents, timers and calls that meet another version of their records. Names in the JSON here have no quotes. */
class ChangedRecordsTest
{
    private static final String SOURCE = """
        enum Skin { PLAIN, @Formerly("RED") RUBY }
        record Item(String kind, int n) { }
        record Pet(long id, String name) { }
        record Quest(String name, Skin skin) { }
        @Saved("doc") record Bag(List<Item> bag, Optional<Item> hand) { }
        @Saved record Stash(List<Item> all) { }
        @Saved("doc") record Pets(List<Pet> pets) { }
        @Saved("doc") record Look(Skin worn, int n) { }
        @Saved("doc") record Skins(List<Skin> all, Map<Skin, Integer> by) { }
        @Saved("doc") record Quests(List<Quest> all) { }
        @Saved("doc") record Daily(@Formerly("taken") boolean claimed) { }
        @Saved("doc") record Level(@Range(min = 1, max = 9) int n) { }
        @Saved("doc") record Named(String name) { Named { if (name.isEmpty()) throw new IllegalArgumentException(); } }
        @Saved("doc") record Start(Optional<String> gift) {
            static Start initial() { return new Start(Optional.of("cap")); } }
        @Saved(value = "doc", version = 2) record Cents(List<Long> all) {
            static void upgrade(int from, Map<String, Object> it) {
                ((List<Long>)it.get("all")).replaceAll(gold -> 100 * gold); } }
        @Saved(value = "doc", version = 2) record Speed(double kmh, double n) {
            static void upgrade(int from, Map<String, Object> it) {
                it.put("n", (Long)it.get("n") / 2.0); it.put("kmh", 1.25 * (Double)it.get("speed")); } }
        @Saved(value = "doc", version = 2) record Twice(@Formerly("a") long b) {
            static void upgrade(int from, Map<String, Object> it) { it.put("b", 2 * (Long)it.get("b")); } }
        @Saved(value = "doc", version = 2) record Ranked(int n, int rank) {
            static void upgrade(int from, Map<String, Object> it) { it.put("rank", it.get("n")); } }
        @Saved record Stable(List<Pet> pets) { }
        @Rules(name = "camp", seatsMax = 1, usesStore = true) class Camp extends TypedGame<Camp.Fire> {
            static class Fire { int n; }
            static List<Class<?>> saved() { return List.of(Bag.class, Stash.class, Pets.class, Stable.class); }
            protected void update(long tick) { Player it = stage.player(0);
                moves(it.name(), () -> it.account().load(Bag.class)).forEach(value -> stage.save(it, value)); }
            static List<Record> moves(String how, java.util.function.Supplier<Bag> bag) {
                if (how.equals("id")) return List.of(new Stable(List.of(new Pet(1, "Rex"))), new Pets(List.of()));
                Bag old = bag.get(), empty = new Bag(List.of(), Optional.empty());
                Stash copy = new Stash(List.of(new Item("axe", 2)));
                return switch (how) {
                    case "same" -> List.of(new Stash(old.bag()), empty);
                    case "copyLast" -> List.of(empty, copy);
                    case "copyFirst" -> List.of(copy, empty);
                    default -> List.of(old, copy); }; } }
        @Saved @Formerly("OldBox") record Box() { }
        @Service @Formerly("Store") class Shop {
            record Line(@Range(min = 1, max = 9) long n) { }
            record Pay(int amount) { }
            @Formerly("Ripe") record Grown(@Formerly("count") int amount) { }
            @Notice @Formerly("Gift") record Present(@Formerly("no") long id) { }
            @Callable @Formerly("get") int buy(Call call, @Formerly("n") @Range(min = 1, max = 99) int count) {
                return count; }
            @Callable void order(Call call, @Max(1) List<Line> lines, @Max(2) Optional<String> note) { }
            @Callable void tag(Call call, @Max(value = 2, text = 3) @Range(min = 0, max = 1) Map<String, Double> by) { }
            @Callable Line line(Call call, int n) { return new Line(n); }
            @Callable List<Long> ids(Call call, long id) { return List.of(id, 7L); }
            @Callable void give(Call call, long id) { call.notify(8, new Present(id)); call.send(8, new Grown(2)); }
            @Callable void move(Call call, String how) {
                call.load(Pets.class); Camp.moves(how, () -> call.load(Bag.class)).forEach(call::save); }
            @Callable void stash(Call call) {
                List<Item> bag = call.load(Bag.class).bag();
                call.save(new Bag(bag.subList(1, 2), Optional.empty())); call.save(new Stash(bag.subList(0, 1))); }
            @On(Hook.TIMER) void pay(Call call, Pay it) { call.claim("paid" + it.amount()); }
            @On(Hook.TIMER) void grow(Call call, Grown it) { call.claim("grown" + it.amount()); }
            @Job("daily") @Formerly("sweep") void clean(Call call) { }
        }
        @Config @Config.Public @Formerly("Costs")
        record Prices(@Formerly("cost") @Range(min = 1, max = 9) int price, Skin skin, long id) { }
        """;

    private static final String OWNED = "bag:[{kind:axe,s:9}],pets:[{id:1,s:7}]";

    /** The project with today's rules (t), as an old jar (o), and as 0.4 has compiled it (r). */
    private static final Map<Character, ClassLoader> LOADERS = new HashMap<>();

    @TempDir
    private static Path folder;

    @BeforeAll
    static void compile() throws IOException
    {
        LOADERS.put('t', new CompiledProject(folder.resolve("t")).load(SOURCE));
        LOADERS.put('o', new CompiledProject(folder.resolve("o")).loadAsOld(SOURCE));
        LOADERS.put('r', new CompiledProject(folder.resolve("r")).loadAsOld(SOURCE));
        Files.delete(folder.resolve("r/classes/" + JarIndex.CLASSES));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        to | Daily  | taken:true                       | claimed:true
        to | Look   | worn:RED                         | worn:RUBY,n:0
        t  | Look   | worn:GOLD,n:1                    | worn:PLAIN,n:1
        or | Look   | worn:GOLD,n:1                    | refused
        t  | Skins  | all:[GOLD,RED],by:{GOLD:1,RED:2} | all:[RUBY],by:{RUBY:2}
        to | Skins  | by:{RUBY:1,RED:2}                | refused
        to | Speed  | speed:2,n:3                      | kmh:2.5,n:1.5
        to | Speed  | speed:1.5,n:3                    | kmh:1.875,n:1.5
        to | Speed  | speed:fast,n:3                   | refused
        to | Twice  | a:2                              | b:4
        to | Start  | gift:null                        | ''
        to | Level  | n:10                             | n:10
        to | Look   | n:1,rank:1,$version:2,$adds:1    | worn:PLAIN,n:1
        to | Look   | n:1,rank:1,$version:2,$adds:2    | refused
        """)
    void shouldReadADocument(final String projects, final String record, final String stored, final String expected)
    {
        forEach(projects, expected, (loader) ->
            Json.print(JsonValues.treeOf(SavedDocuments.read(classOf(loader, record), documentOf(json(stored))))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        to|Bag|bag:[{kind:axe,s:9}]|bag:[{kind:bow},{kind:axe,n:2}]|bag:[{kind:bow,n:0},{kind:axe,n:2,s:9}]
        to|Bag|bag:[{kind:axe,s:9}]|bag:[{kind:stick}]|bag:[{kind:stick,n:0}]
        r |Bag|bag:[{kind:axe,s:9}]|bag:[{kind:stick}]|bag:[{kind:stick,n:0,s:9}]
        to|Bag|bag:[{kind:a,s:9}],hand:{kind:b}|bag:[{kind:b}],hand:{kind:a}|bag:[{kind:b,n:0}],hand:{kind:a,n:0,s:9}
        to|Bag|hand:{kind:axe,s:9}|hand:{kind:stick}|bag:[],hand:{kind:stick,n:0}
        t |Bag|bag:[{kind:axe,s:9},{kind:axe,s:1}]|bag:[{kind:axe}]|refused
        o |Bag|bag:[{kind:axe,s:9},{kind:axe,s:1}]|bag:[{kind:axe}]|bag:[{kind:axe,n:0,s:9}]
        t |Bag|bag:[{kind:axe,n:40,s:9}]|bag:[{kind:hatchet,n:40}]|refused
        o |Bag|bag:[{kind:axe,n:40,s:9}]|bag:[{kind:hatchet,n:40}]|bag:[{kind:hatchet,n:40,s:9}]
        t |Bag|bag:[{kind:axe,s:9}]|bag:[{kind:axe_gold,n:2}]|refused
        to|Bag|bag:[],hand:{kind:axe},$version:2|bag:[]|bag:[],$version:2,hand:null
        to|Pets|pets:[{id:1,s:9},{id:2,s:1}]|pets:[{id:2,name:Rex}]|pets:[{id:2,name:Rex,s:1}]
        t |Look|worn:GOLD|n:2|worn:GOLD,n:2
        t |Look|worn:GOLD|worn:RUBY|refused
        to|Look||worn:RUBY|worn:RUBY,n:0,$formerly:{Skin.RUBY:[RED]}
        t |Skins|all:[GOLD],by:{GOLD:1}|all:[PLAIN],by:{PLAIN:2}|all:[GOLD,PLAIN],by:{PLAIN:2,GOLD:1}
        t |Quests|all:[{name:a,skin:GOLD}]|all:[{name:a}]|refused
        to|Daily||claimed:true|taken:true
        to|Named||name:Ann|name:Ann
        to|Start||gift:null|$version:1,gift:null
        o |Cents||all:[]|all:[],$version:2,$since:2
        r |Cents||all:[500]|all:[500],$version:2
        t |Ranked|n:1,hotfix:5|n:2|n:2,rank:0,hotfix:5,$version:2,$adds:1
        or|Ranked||n:2|n:2,rank:0,$version:2
        t |Speed|speed:2,n:3|kmh:2|kmh:2.0,n:0.0,$version:2,$since:2,$adds:1
        t |Level||n:10|refused
        o |Level||n:10|n:10
        """)
    void shouldSaveFromAGame(
        final String projects, final String record, final String stored, final String value, final String expected)
    {
        final Account account = new Account(7, Map.of(), Stream.ofNullable(documentOf(json(stored))).toList());
        forEach(projects, expected, (loader) ->
        {
            final Change change = account.saving(
                Saved.MAIN, JsonValues.read(json(value), classOf(loader, record).asSubclass(Record.class)));
            return !GameWrite.isValid(change) ? "{refused}" :
                change.contents().getStringWithoutLengthUtf8(0, change.contents().capacity());
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        to | shop.buy   | count:99            | 99
        to | shop.buy   | count:1073741824    | ARGUMENTS_INVALID count must be from 1 to 99
        to | store.get  | n:5                 | 5
        to | shop.order | lines:[{n:0}]       | ARGUMENTS_INVALID lines[0].n must be from 1 to 9
        to | shop.order | lines:[{n:1},{n:1}] | ARGUMENTS_INVALID lines must have at most 1 elements
        to | shop.order | lines:[],note:abc   | ARGUMENTS_INVALID note must have at most 2 bytes
        to | shop.tag   | by:{abcd:1}         | ARGUMENTS_INVALID a key of by must have at most 3 bytes
        to | shop.tag   | by:{a:1.5}          | ARGUMENTS_INVALID by.a must be from 0 to 1
        t  | shop.line  | n:10                | CALL_FAILED
        o  | shop.line  | n:10                | {"n":10}
        t  | shop.ids   | id:9007199254740993 | ["9007199254740993",7]
        o  | shop.ids   | id:9007199254740993 | [9007199254740993,7]
        t  | shop.give  | id:9007199254740993 | Gift{"no":"9007199254740993","id":"9007199254740993"} Ripe {"count":2}
        to | Ripe       | count:3             | grown3
        to | Pay        | count:3             | CALL_FAILED
        r  | Pay        | count:3             | paid0
        t  | Pay        | amount:3,gems:1     | CALL_FAILED
        o  | Pay        | amount:3,gems:1     | paid3
        """)
    void shouldRunACall(final String projects, final String name, final String arguments, final String expected)
    {
        projects.chars().forEach((it) -> assertEquals(expected, run((char)it, name, arguments, "")));
    }

    @Test
    void shouldMoveTheUnknownFieldsOfOneOfTwoEqualItemsToAnotherDocument()
    {
        assertEquals("main" + json("bag:[{kind:axe,n:0,s:1}],$version:1") + " main" +
            json("all:[{kind:axe,n:0,s:9}],$version:1"),
            run('t', "shop.stash", "", "bag:[{kind:axe,s:9},{kind:axe,s:1}]"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        to | same      | all:[{kind:axe,n:0,s:9}]
        to | copyLast  | all:[{kind:axe,n:2,s:9}]
        to | second    | all:[{kind:axe,n:2}]
        t  | copyFirst | DOCUMENT_UNREADABLE
        t  | id        | DOCUMENT_UNREADABLE
        o  | id        | pets:[{id:1,name:Rex,s:7}]
        """)
    void shouldFollowAnItemThatACallMoves(final String projects, final String how, final String expected)
    {
        projects.chars().mapToObj((it) -> run((char)it, "shop.move", "how:" + how, OWNED).replace("\"", ""))
            .forEach((effects) -> assertTrue(effects.contains(expected), effects));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        same     | stash  | all:[{kind:axe,n:0,s:9}]
        copyLast | stash  | all:[{kind:axe,n:2,s:9}]
        second   | stash  | all:[{kind:axe,n:2}]
        id       | stable | pets:[{id:1,name:Rex,s:7}]
        """)
    void shouldFollowAnItemThatAGameMoves(final String how, final String collection, final String expected)
    {
        forEach("to", expected, (loader) ->
        {
            final Rehearsal game = new Rehearsal((GameType)Reflection.call(
                () -> Reflection.constructorOf(classOf(loader, "CampType")).newInstance()), 1);
            game.store().preset(7, Change.store("doc", Saved.MAIN, json(OWNED)));
            game.join(0, how, 7);
            game.tick();
            return game.store().account(7).document(collection, Saved.MAIN).text();
        });
    }

    @Test
    void shouldKeepTheOldestNameOfACollectionAndAJobAndOfferEachNameOfAMethod()
    {
        final ServiceSet services = ServiceSet.of(classOf(LOADERS.get('t'), "Shop"));

        assertEquals("old-box", SavedDocuments.collectionOf(classOf(LOADERS.get('t'), "Box")));
        assertEquals(List.of("shop.buy", "shop.get", "store.buy", "store.get", "store.sweep"), services.offered()
            .stream().filter((it) -> it.label().matches("shop.(buy|clean)")).map(ServiceMethod::name).toList());
    }

    @Test
    void shouldReadRenamedBalanceDataWithinItsLimits() throws IOException
    {
        final List<Class<?>> prices = List.of(classOf(LOADERS.get('t'), "Prices"));
        final Path file = Files.createDirectories(folder.resolve("t/classes/muster/config")).resolve("costs.json");
        for (final String wrong : List.of("cost:10", "cost:1,price:2"))
        {
            Files.writeString(file, json(wrong + ",skin:RED,id:1"));
            assertTrue(assertThrows(IllegalArgumentException.class, () -> ConfigFiles.check(prices)).getMessage()
                .matches("config/costs.json:1: price (must be from 1 to 9|is there under two names)"));
        }
        Files.writeString(file, json("cost:3,skin:RED,id:9007199254740993"));

        assertEquals(Map.of("costs", json("cost:3,price:3,skin:RUBY,id:\"9007199254740993\"")),
            ConfigFiles.check(prices));
    }

    /** Returns the refusal, or else the result and the contents of the effects. */
    private static String run(final char project, final String name, final String arguments, final String stored)
    {
        final CallResult result = ServiceSet.of(classOf(LOADERS.get(project), "Shop")).run(new CallInput(1,
            name.contains(".") ? "PLAYER" : "TIMER", name, json(arguments), 0, new UnsafeBuffer(new byte[32]),
            new Account(7, Map.of(), List.of(documentOf(json(stored)))), null));
        return (result.code() + " " + result.text() + result.effects().stream().filter((it) -> it.contents().length > 0)
            .map((it) -> " " + it.name() + it.text()).collect(Collectors.joining()))
            .replaceAll("NONE|null", "").strip();
    }

    private static void forEach(final String projects, final String expected, final Function<ClassLoader, String> json)
    {
        for (final char project : projects.toCharArray())
        {
            try
            {
                assertEquals("{" + expected + "}",
                    json.apply(LOADERS.get(project)).replace("\"", "").replace(",$version:1", ""), "in " + project);
            }
            catch (final SavedDocuments.Unreadable ex)
            {
                assertEquals("refused", expected, ex::toString);
            }
        }
    }

    private static String json(final String members)
    {
        return members == null ? null :
            "{" + members.replaceAll("[$a-zA-Z_]+", "\"$0\"").replaceAll("\"(true|null)\"", "$1") + "}";
    }
}
