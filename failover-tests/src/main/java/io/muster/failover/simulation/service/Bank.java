package io.muster.failover.simulation.service;

import io.muster.game.Saved;
import io.muster.game.service.Call;
import io.muster.game.service.Callable;
import io.muster.game.service.Hook;
import io.muster.game.service.Job;
import io.muster.game.service.On;
import io.muster.game.service.Service;
import io.muster.game.shared.Answer;
import io.muster.game.shared.Question;
import io.muster.game.shared.SharedOwner;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The service of the simulation. Each call and each timer enters itself in the book of its account. */
@Service
final class Bank
{
    static final String GOLD = "gold";
    static final String SILVER = "silver";
    static final long START_AMOUNT = 20;
    /** Granted once to each account. */
    static final String WELCOME = "welcome";
    static final int VOUCHERS = 40;
    static final SharedOwner TILL = SharedOwner.of("till", 1);
    private static final long LATER_MS_MAX = 4_000;

    enum Action
    {
        GIVE, REMIND, REDEEM, OFFER, WITHDRAW, ASK
    }

    /** @param drawn the result of the call. */
    record Line(long number, int drawn)
    {
    }

    @Saved
    record Book(List<Line> calls, List<Long> reminders, long lastOffer)
    {
    }

    /** The minutes in which the job has run. */
    @Saved
    record Rounds(List<Long> minutes)
    {
    }

    record Reminder(long number)
    {
    }

    record Offered(long from, long offer)
    {
    }

    record Split(long number, long other) implements Question<Integer>
    {
    }

    /** The call for {@link Action#ASK}. The till enters it in a book of its own for each caller. */
    @Callable
    Answer<Integer> ask(final Call call, final long number, final Action action, final long other)
    {
        return call.ask(TILL, new Split(number, other)).paying(GOLD, 3);
    }

    @On(Hook.ASKED)
    int split(final Call call, final Split split)
    {
        final String name = "of-" + call.callerId();
        final int drawn = call.random().nextInt(Integer.MAX_VALUE);
        call.require(drawn % 3 != 0, "CLOSED");
        call.transfer(call.callerId(), GOLD, 1);
        call.transfer(split.other, GOLD, call.paid(GOLD) - 1);
        call.save(
            name, new Book(with(call.load(Book.class, name).calls, new Line(split.number, drawn)), List.of(), 0));
        return drawn;
    }

    /** The call of an engine server. */
    @Callable(Callable.Callers.BACKEND)
    int tip(final Call call)
    {
        call.grant("tips", 1);
        return call.random().nextInt(Integer.MAX_VALUE);
    }

    @On(Hook.ACCOUNT_CREATED)
    void welcome(final Call call)
    {
        call.grant(WELCOME, 1);
        call.grant(GOLD, START_AMOUNT);
        call.grant(SILVER, START_AMOUNT);
    }

    @Callable
    int act(final Call call, final long number, final Action action, final long other)
    {
        final Book book = call.load(Book.class);
        final int drawn = call.random().nextInt(Integer.MAX_VALUE);
        final long laterMs = call.nowMs() + 1 + drawn % LATER_MS_MAX;
        long offer = book.lastOffer;
        switch (action)
        {
            case GIVE -> call.transfer(other, GOLD, 1 + drawn % 9);
            case REMIND -> call.schedule("r" + number, laterMs, new Reminder(number));
            case REDEEM -> redeem(call, "voucher-" + drawn % VOUCHERS);
            case WITHDRAW -> call.withdraw(offer);
            default ->
            {
                offer = call.offer(other, Map.of(GOLD, 2L), Map.of(SILVER, 1L + drawn % 9), laterMs);
                call.send(other, new Offered(call.accountId(), offer));
            }
        }
        call.save(new Book(with(book.calls, new Line(number, drawn)), book.reminders, offer));
        return drawn;
    }

    private static void redeem(final Call call, final String voucher)
    {
        call.claim(voucher);
        call.grant(voucher, 1);
    }

    @On(Hook.TIMER)
    void remind(final Call call, final Reminder reminder)
    {
        final Book book = call.load(Book.class);
        call.save(new Book(book.calls, with(book.reminders, reminder.number), book.lastOffer));
    }

    @On(Hook.TIMER)
    void accept(final Call call, final Offered offered)
    {
        call.accept(offered.from, offered.offer);
    }

    @Job("* * * * *")
    void round(final Call call)
    {
        call.save(new Rounds(with(call.load(Rounds.class).minutes, call.nowMs() / 60_000)));
    }

    private static <T> List<T> with(final List<T> list, final T last)
    {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
