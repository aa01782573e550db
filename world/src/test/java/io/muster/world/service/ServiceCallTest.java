package io.muster.world.service;

import io.muster.codecs.EffectKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.Trigger;
import io.muster.codecs.match.TextHash;
import io.muster.codecs.world.Owners;
import io.muster.codecs.world.StoreLimits;
import io.muster.world.service.ServiceCall.State;
import io.muster.world.store.Change;
import io.muster.world.store.Commit;
import io.muster.world.store.Document;
import io.muster.world.store.MemoryStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import static io.muster.world.service.ScriptedNode.BAG;
import static io.muster.world.service.ScriptedNode.BUY;
import static io.muster.world.service.ScriptedNode.add;
import static io.muster.world.service.ScriptedNode.buy;
import static io.muster.world.service.ScriptedNode.inBag;
import static io.muster.world.service.ScriptedNode.ran;
import static io.muster.world.service.ScriptedNode.refused;
import static io.muster.world.service.ServiceCall.State.ANSWER;
import static io.muster.world.service.ServiceCall.State.COMMIT;
import static io.muster.world.service.ServiceCall.State.CONFIRM;
import static io.muster.world.service.ServiceCall.State.COUNT_DRAWS;
import static io.muster.world.service.ServiceCall.State.DROP;
import static io.muster.world.service.ServiceCall.State.END;
import static io.muster.world.service.ServiceCall.State.FIND_REPLY;
import static io.muster.world.service.ServiceCall.State.FIND_SEAT;
import static io.muster.world.service.ServiceCall.State.FIND_WORK;
import static io.muster.world.service.ServiceCall.State.KEEP_DRAW;
import static io.muster.world.service.ServiceCall.State.OVERTAKE;
import static io.muster.world.service.ServiceCall.State.PAUSE;
import static io.muster.world.service.ServiceCall.State.READ;
import static io.muster.world.service.ServiceCall.State.REFUSE;
import static io.muster.world.service.ServiceCall.State.RUN;
import static io.muster.world.service.ServiceCall.State.WANT;
import static io.muster.world.service.ServiceCall.State.WELCOME;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

/** The states in which a call waits, on a store in memory. The account 1 has 10 coins. */
class ServiceCallTest
{
    private static final long NOW_MS = 1_000_000;

    private final MemoryStore store = new MemoryStore(() -> NOW_MS);
    private final ScriptedNode node = new ScriptedNode(store, () -> NOW_MS, 1).offering(Trigger.PLAYER, Trigger.TIMER);
    private CompletableFuture<Reply> reply;

    ServiceCallTest()
    {
        change(Change.add("coins", 10, ""));
        node.method = (input) -> input.balances().getOrDefault("coins", 0L) < 10 ?
            refused(RefusalCode.CALL_DECLINED, "POOR") : ran("1", readOfCoins(), add("coins", -10));
    }

    @Test
    void shouldReadRunAndCommitOnce()
    {
        assertEquals(List.of(READ, RUN, COMMIT, END), statesOf(BUY));
        assertEquals("1", reply.join().text());
        assertEquals(0, balance("coins"));

        statesOf(BUY);

        assertEquals(List.of("1", true), List.of(reply.join().text(), reply.join().isRepeat()));
    }

    @Test
    void shouldRunAgainWithWhatARunHasWanted()
    {
        change(put("sword", "sharp"));
        node.method = (input) -> input.isWhole() ?
            ran(input.documents().get("sword")) : ran("", inBag(EffectKind.WANT, "sword", ""));

        assertEquals(List.of(READ, RUN, READ, RUN, COMMIT, END), statesOf(BUY));
        assertEquals("sharp", reply.join().text());
    }

    @Test
    void shouldWaitForAFact()
    {
        node.method = (input) -> node.runs.size() > 1 ? ran("1") :
            ran("", new Run.Effect(EffectKind.WANT, StoreLimits.SERVICES, "obstacle 7", 0, 0, new byte[0]));

        assertEquals(List.of(READ, RUN, WANT, READ, RUN, COMMIT, END), statesOf(BUY));
    }

    @Test
    void shouldStoreARefusalSoThatALateCopyCannotSucceed()
    {
        change(Change.add("coins", -1, ""));
        assertEquals(List.of(READ, RUN, REFUSE, END), statesOf(BUY));
        change(Change.add("coins", 1, ""));

        statesOf(BUY);

        assertEquals(List.of("POOR", 10L), List.of(reply.join().text(), balance("coins")));
    }

    @Test
    void shouldBeginAgainAfterAConflictAndPauseAfterSeveral()
    {
        node.method = (input) ->
        {
            change(Change.add("coins", 1, ""));
            return ran("1", readOfCoins());
        };

        assertEquals(List.of(READ, RUN, COMMIT, READ, RUN, COMMIT, READ, RUN, COMMIT, READ, RUN, COMMIT, PAUSE),
            statesOf(BUY));

        while (!reply.isDone())
        {
            node.nowNs += TimeUnit.MILLISECONDS.toNanos(50);
            node.settle();
        }
        assertEquals(List.of(RefusalCode.RATE_LIMITED, 64), List.of(reply.join().code(), node.runs.size()));
    }

    @Test
    void shouldNeedNoReadForTheNextCall()
    {
        change(Change.add("coins", 10, ""));
        statesOf(buy(1));

        assertEquals(List.of(RUN, COMMIT, END), statesOf(buy(2)));
        assertEquals(List.of(RUN, CONFIRM, REFUSE, END), statesOf(buy(3)));
        assertEquals(List.of("POOR", 3), List.of(reply.join().text(), node.runs.size()));
    }

    @Test
    void shouldNotRefuseByAStaleCopy()
    {
        statesOf(buy(1));
        change(Change.add("coins", 10, ""));

        assertEquals(List.of(RUN, CONFIRM, READ, RUN, COMMIT, END), statesOf(buy(2)));
        assertEquals("1", reply.join().text());
    }

    @Test
    void shouldNotCommitFromACopyWhoseBooksAreStale()
    {
        node.method = (input) -> ran("1");
        statesOf(buy(1));
        change(Books.touch(Books.CLOSED));

        assertEquals(List.of(RUN, COMMIT, READ, END), statesOf(buy(2)));
        assertEquals(RefusalCode.OWNER_DELETED, reply.join().code());
    }

    @Test
    void shouldReadForWorkAndChecksAlthoughThereIsACopy()
    {
        node.offering(Trigger.PLAYER, Trigger.TIMER, Trigger.CHAT).method = (input) -> ran("1");
        statesOf(buy(1));
        assertEquals(List.of(READ, RUN, END), statesOf(Request.of(1, Trigger.CHAT, "1")));
        statesOf(buy(2));
        assertEquals(List.of(READ, RUN, COMMIT, END), statesOf(work(Trigger.TIMER, StoreLimits.INBOX)));
    }

    @Test
    void shouldWelcomeANewAccountFirstAndOnce()
    {
        node.offering(Trigger.PLAYER, Trigger.ACCOUNT_CREATED).method = (input) -> ran("1", add("hat", 1));

        assertEquals(List.of(READ, WELCOME, READ, RUN, COMMIT, END), statesOf(BUY));
        assertEquals(List.of(READ, END), statesOf(WelcomePolicy.requestOf(1)));
        assertEquals(List.of(READ, DROP, END), statesOf(work(Trigger.ACCOUNT_CREATED, StoreLimits.INBOX)));
        assertEquals(List.of(Trigger.ACCOUNT_CREATED, Trigger.PLAYER),
            node.runs.stream().map(ScriptedNode.Input::trigger).toList());
    }

    @Test
    void shouldRefuseCallsWhileTheWelcomeFails()
    {
        node.offering(Trigger.PLAYER, Trigger.ACCOUNT_CREATED).method =
            (input) -> input.trigger() == Trigger.PLAYER ? ran("1") : refused(RefusalCode.CALL_FAILED, "");

        assertEquals(List.of(READ, WELCOME, REFUSE, END), statesOf(BUY));
        assertEquals(RefusalCode.CALL_FAILED, reply.join().code());
    }

    @Test
    void shouldKeepTheDocumentsOfCallsThatHaveOvertakenTheWelcome()
    {
        node.offering(Trigger.PLAYER, Trigger.ACCOUNT_CREATED).method = (input) -> input.trigger() == Trigger.PLAYER ?
            ran("1", inBag(EffectKind.PUT, "sword", "earned")) : refused(RefusalCode.PAYLOAD_TOO_LARGE, "");
        assertEquals(List.of(READ, WELCOME, OVERTAKE, READ, RUN, COMMIT, END), statesOf(BUY));
        node.method = (input) -> ran("", inBag(EffectKind.PUT, "sword", "new"), inBag(EffectKind.PUT, "cap", "new"));

        statesOf(WelcomePolicy.requestOf(1));

        assertEquals(List.of("new", "earned"),
            store.peek(1).documentsOf(BAG).stream().map((it) -> new String(it.contents(), UTF_8)).toList());
    }

    @Test
    void shouldEndWorkThatAnotherNodeHasDone()
    {
        final Request timer = work(Trigger.TIMER, StoreLimits.SERVICES);
        final Request send = work(Trigger.TIMER, StoreLimits.INBOX);
        change(Books.delete(timer.work()), Books.delete(send.work()));

        assertEquals(List.of(READ, END), statesOf(timer));
        assertEquals(List.of(READ, RUN, COMMIT, FIND_WORK, END), statesOf(send));
        assertEquals(List.of(true, 10L), List.of(reply.join().isRepeat(), balance("coins")));
    }

    @Test
    void shouldKeepAHookWhileItMayPassAndThatOfAPurchaseAlways()
    {
        node.offering(Trigger.TIMER, Trigger.PURCHASED).method = (input) -> refused(RefusalCode.CALL_DECLINED, "NO");
        assertEquals(List.of(READ, RUN, REFUSE, END), statesOf(work(Trigger.TIMER, StoreLimits.INBOX)));
        assertEquals(List.of(), store.peek(1).documentsOf(StoreLimits.INBOX));

        assertEquals(List.of(READ, RUN, END), statesOf(work(Trigger.PURCHASED, StoreLimits.INBOX)));
        assertEquals("the hook is refused with NO", reply.join().text());
        assertEquals(1, store.peek(1).documentsOf(StoreLimits.INBOX).size());
    }

    @Test
    void shouldLeaveTheKeyOfABackendOpenButKeepItsDraw()
    {
        final Request order = new Request(1, Trigger.BACKEND, "buy", "{}", Request.KEYS, 1, null, null, true, null);
        node.method = (input) -> new Run(RefusalCode.CALL_FAILED, "", List.of(), true, 2);
        assertEquals(List.of(READ, RUN, FIND_REPLY, KEEP_DRAW, END), statesOf(order));
        node.method = (input) -> ran("1");

        statesOf(order);

        assertEquals(List.of("1", node.runs.get(0).key()), List.of(reply.join().text(), node.runs.get(1).key()));
    }

    @Test
    void shouldAskForTheSeatBeforeItRefusesADocumentInPlayOrANewDraw()
    {
        store.read(1, 5, Set.of(BAG));
        node.method = (input) -> ran("1", inBag(EffectKind.PUT, "sword", ""));
        assertEquals(List.of(READ, RUN, COMMIT, FIND_SEAT), statesOf(BUY));

        node.method = (input) ->
            new Run(RefusalCode.NONE, "", List.of(add("gem " + input.key().hashCode(), -1), add("hat", 1)), true, 2);
        change(Change.put(StoreLimits.SERVICES, "draws " + TextHash.of("shop.PLAYER"), 0, Task.bytesOf(
            Collections.nCopies(8, Map.of("code", RefusalCode.OWNER_FULL, "timeMs", NOW_MS)))));
        assertEquals(List.of(READ, RUN, COUNT_DRAWS), statesOf(buy(2)));
    }

    @Test
    void shouldReplyWithTheAnswerOfASharedOwner()
    {
        node.offering(Trigger.PLAYER, Trigger.ASKED).method = (input) -> input.trigger() == Trigger.ASKED ?
            ran("42") : ran("", new Run.Effect(EffectKind.ASK, 0, "stall/1", 0, 0, "buy {}".getBytes(UTF_8)));

        assertEquals(List.of(READ, RUN, COMMIT, ANSWER, END), statesOf(BUY));
        assertEquals("42", reply.join().text());
        assertEquals("stall/1", Books.of(store.peek(Owners.ofShared("stall/1"))).key());
    }

    @Test
    void shouldNotKnowTheOutcomeWhileTheStoreIsAway()
    {
        store.setAway(true);

        assertEquals(List.of(READ, END), statesOf(BUY));
        assertEquals(RefusalCode.STORE_AWAY, reply.join().code());
    }

    @ParameterizedTest
    @ValueSource(ints = { 100, 1_000 })
    void shouldReadOnlyTheWantedDocumentsOfALargeCollection(final int count)
    {
        change(IntStream.range(0, count).mapToObj((i) -> put("d" + i, "" + i)).toArray(Change[]::new));
        node.method = (input) -> !input.documents().containsKey("d77") ? ran("", inBag(EffectKind.WANT, "d77", "")) :
            ran(input.documents().toString(), inBag(EffectKind.READ, "d77", ""), inBag(EffectKind.PUT, "d1", "own"),
            inBag(EffectKind.READ, "d1", ""));
        statesOf(buy(1));
        assertEquals("{d77=77}", reply.join().text());

        assertEquals(List.of(READ, RUN, COMMIT, END), statesOf(buy(2)));
    }

    @ParameterizedTest
    @ValueSource(strings = { "{\"ids\":[\"%d\",\"%d\"]}", "{\"first\": %d, \"second\" : %d, \"note\":\"\\u0000\"}" })
    void shouldReadTheDocumentsThatTheArgumentsNameBeforeTheFirstRun(final String form)
    {
        change(IntStream.range(0, 1_000).mapToObj((i) -> put("" + i, "x")).toArray(Change[]::new));
        for (int call = 1; call <= 3; call++)
        {
            // The second call is of an account without documents.
            final List<String> names = List.of("" + 10 * call, "" + 100 * call);
            node.method = (input) -> names.stream()
                .filter((it) -> !input.isWhole() && !input.documents().containsKey(it)).findFirst()
                .map((it) -> ran("", inBag(EffectKind.WANT, it, ""))).orElseGet(() -> ran("1",
                inBag(EffectKind.READ, names.get(0), ""), inBag(EffectKind.READ, names.get(1), "")));
            node.runs.clear();
            statesOf(new Request(call == 2 ? 2 : 1, Trigger.PLAYER, "buy",
                String.format(Locale.ROOT, form, 10 * call, 100 * call), Request.CALLS, call, null, null, false, null));
        }

        assertEquals(List.of("1", 1), List.of(reply.join().text(), node.runs.size()));
    }

    private List<State> statesOf(final Request request)
    {
        final ServiceCall call = new ServiceCall(node.parts, request, null);
        final List<State> states = new ArrayList<>();
        reply = call.start();
        do
        {
            states.addAll(states.isEmpty() || states.getLast() != call.state() ? List.of(call.state()) : List.of());
        }
        while (node.step());
        return states;
    }

    private Request work(final Trigger trigger, final long collection)
    {
        final Change put = Task.run(5, 0, trigger, trigger == Trigger.TIMER ? "buy" : "", "{}").put(collection, 0, "t");
        change(put);
        return Request.of(1, StoredTask.of(Document.find(store.peek(1).documents(), collection, put.name())), null);
    }

    private static Run.Effect readOfCoins()
    {
        return new Run.Effect(EffectKind.READ_BALANCE, 0, "coins", 0, 0, new byte[0]);
    }

    private static Change put(final String name, final String text)
    {
        return Change.put(BAG, name, StoreLimits.ANY_VERSION, text.getBytes(UTF_8));
    }

    private void change(final Change... changes)
    {
        assertEquals(RefusalCode.NONE, store.commit(Commit.of(1, changes)).join().code());
    }

    private long balance(final String asset)
    {
        return store.peek(1).balances().getOrDefault(asset, 0L);
    }
}
