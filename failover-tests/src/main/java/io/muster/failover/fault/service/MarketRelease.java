package io.muster.failover.fault.service;

import io.muster.failover.fault.environment.FaultyCluster;
import io.muster.node.error.CodedException;

import java.util.List;
import java.util.stream.Stream;

/**
 * The releases of the service of the {@link TradingBots}, which always call it as the first release declares it. Gold
 * becomes hats and back, one for one. So the sum of both stays, as does that of silver.
 */
public enum MarketRelease
{
    FIRST("""
        @Saved record Book(List<Integer> calls) { }
        record Due(int count) { }
        @Callable void act(Call call, int number, long other) {
            deal(call, number, other, new Due(number));
            call.save(new Book(plus(call.load(Book.class).calls(), number)));
        }
        @On(Hook.TIMER) void stamp(Call call, Due due) { call.grant("stamp", due.count); }
        @Callable Audit audit(Call call) { return auditOf(call, call.load(Book.class).calls(), call.balance("mark")); }
        """),
    /** Renames the document, the timer and the method, and a field of each. A new field counts the calls. */
    RENAMED("""
        @Saved @Formerly("Book") record Diary(@Formerly("calls") List<Integer> numbers, long marks) { }
        @Formerly("Due") record Owed(@Formerly("count") int amount) { }
        @Callable @Formerly("act") void trade(
            Call call, @Formerly("number") int turn, long other, Optional<String> note) {
            deal(call, turn, other, new Owed(turn));
            Diary diary = call.load(Diary.class);
            call.save(new Diary(plus(diary.numbers, turn), diary.marks + 1));
            call.grant("mark", 1);
        }
        @On(Hook.TIMER) void stamp(Call call, Owed owed) { call.grant("stamp", owed.amount); }
        @Callable Audit audit(Call call) {
            return auditOf(call, call.load(Diary.class).numbers, call.load(Diary.class).marks / 1.0);
        }
        """),
    /** Gives the new field another unit by a step, so no earlier release can read its documents. */
    UPGRADED(RENAMED.members.replace("@Saved", "@Saved(version = 2)").replace("marks + 1", "marks + 100")
        .replace("/ 1.0", "/ 100.0").replace("long marks) { }", """
        long marks) {
            static void upgrade(int from, Map<String, Object> fields) {
                fields.put("marks", 100 * (Long)fields.getOrDefault("marks", 0L));
            }
        }
        """)),
    /** Has the renames without their annotations. */
    CARELESS(RENAMED.members.replaceAll("@Formerly\\(\"\\w+\"\\)", ""));

    private static final String SERVICE = """
        package drill;
        import io.muster.game.*;
        import io.muster.game.service.*;
        import java.util.*;
        @Service class Market {
            record Offered(long from, long offer) { }
            record Audit(List<Integer> calls, long gold, long silver, long stamps, double lostMarks) { }
            @On(Hook.ACCOUNT_CREATED) void welcome(Call call) { call.grant("gold", 100); call.grant("silver", 100); }
            @On(Hook.TIMER) void accept(Call call, Offered offered) { call.accept(offered.from, offered.offer); }
            void deal(Call call, int number, long other, Record timer) {
                switch (number % 4) {
                    case 0 -> {
                        call.spend("gold", 1);
                        call.grant("hat", 1);
                        call.schedule("due-" + number, call.nowMs() + 10_000, timer);
                    }
                    case 1 -> { call.spend("hat", 1); call.grant("gold", 1); }
                    case 2 -> call.transfer(other, "gold", 3);
                    default -> call.send(other, new Offered(call.accountId(),
                        call.offer(other, Map.of("gold", 2L), Map.of("silver", 5L), call.nowMs() + 3_000)));
                }
            }
            List<Integer> plus(List<Integer> earlier, int number) {
                List<Integer> all = new ArrayList<>(earlier);
                all.add(number);
                return all;
            }
            Audit auditOf(Call call, List<Integer> calls, double marks) {
                return new Audit(calls, call.balance("gold") + call.balance("hat"), call.balance("silver"),
                    call.balance("stamp"), call.balance("mark") - marks);
            }
        """;

    private final String members;

    MarketRelease(final String members)
    {
        this.members = members;
    }

    public String source()
    {
        return SERVICE + members + "}\n";
    }

    /** Reports a violation unless a change of the version is refused for each of some subjects. */
    public static void requireRefusal(final FaultyCluster cluster, final Runnable change, final String... subjects)
    {
        try
        {
            change.run();
            cluster.addViolation("a change of the version was accepted although it breaks " + List.of(subjects));
        }
        catch (final CodedException refusal)
        {
            if (!Stream.of(subjects).allMatch(refusal.getMessage()::contains))
            {
                cluster.addViolation("a refusal does not name all of " + List.of(subjects) + ": " + refusal);
            }
        }
    }
}
