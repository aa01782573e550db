package io.muster.game.runner;

import io.muster.game.AttributeSchema;
import io.muster.game.Change;
import io.muster.game.Document;
import io.muster.game.DocumentCollection;
import io.muster.game.GameEvent;
import io.muster.game.GameRandom;
import io.muster.game.NewInstance;
import io.muster.game.Saved;
import io.muster.game.limit.CallRules;
import io.muster.game.purchase.Purchase;
import io.muster.game.purchase.Receipt;
import io.muster.game.runner.CallEffect.Verb;
import io.muster.game.service.AccountView;
import io.muster.game.service.Call;
import io.muster.game.service.CallRefusal;
import io.muster.game.service.Notice;
import io.muster.game.shared.Answer;
import io.muster.game.shared.OwnerView;
import io.muster.game.shared.Question;
import io.muster.game.shared.Search;
import io.muster.game.shared.SearchPage;
import io.muster.game.shared.SharedOwner;
import io.muster.game.web.WebRequest;
import io.muster.game.web.WebResponse;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the reads and effects of one run. It checks their form; the store checks if they are possible. */
public final class RunningCall implements Call
{
    private static final int TIMER_BYTES_MAX = 32;
    private static final int OWNER_ID_BYTES_MAX = 35;
    private static final int KEY_BYTES_MAX = 4_096;
    private static final int OFFER_ASSETS_MAX = 16;

    /** The limits of feature level 6, where reads count as effects too. */
    private static final int FORMER_EFFECTS_MAX = 256;
    private static final int FORMER_EFFECT_BYTES_MAX = 80 * 1024;

    /** The name of a row has 13 digits for its time. */
    private static final long TIME_MS_MAX = 9_999_999_999_999L;

    final StoredValues stored = new StoredValues();
    final EscrowEffects escrow;

    private final List<CallEffect> effects = new ArrayList<>();
    private final CallReads reads;
    private final GameRandom random = new GameRandom(0);
    private final CallInput input;
    private final boolean isCheck;

    private int count;
    private int bytes;

    /** It is kept, so that a method cannot catch it and go on. */
    private Stop stop;

    private Predicate<String> isOutdated = (name) -> false;
    private boolean isRedeeming;

    /** The refusal for the first outdated file, with the reads before it. A later draw has had no part in it. */
    private CallResult outdated;

    /** Ends a run early, for a reason of Muster's. */
    private static final class Stop extends Error
    {
        private static final long serialVersionUID = 1;

        private final String code;

        Stop(final String code, final String detail)
        {
            super(detail, null, false, false);
            this.code = code;
        }
    }

    /** @param isCheck true if the call may have no effects. */
    public RunningCall(final CallInput input, final boolean isCheck)
    {
        this.input = input;
        this.isCheck = isCheck;
        reads = new CallReads(input, this);
        escrow = new EscrowEffects(this, reads);
        random.useKey(input.key());
    }

    /** @param test true for the name of a file of which the caller has seen other contents. */
    RunningCall refusing(final Predicate<String> test)
    {
        isOutdated = test;
        return this;
    }

    /** Runs a method, which returns the JSON of its result. Errors of the JVM are thrown as by {@link GameRunner}. */
    public CallResult run(final Supplier<String> method)
    {
        final CallResult result = runToEnd(method);

        // A store has been paid for a receipt, so its redemption never waits for the client. Only the end shows that.
        return outdated == null || isRedeeming || result.failure() != null ||
            effects().anyMatch((it) -> it.kind() == Verb.WANT) ? result : outdated;
    }

    private CallResult runToEnd(final Supplier<String> method)
    {
        String text = "";
        Throwable thrown = null;
        try
        {
            text = resultOf(method.get());
            escrow.requireOnlyQuestion(effects);
        }
        catch (final Throwable ex)
        {
            thrown = GameErrors.rethrowIfFatal(ex);
        }
        if (stop == null && thrown == null)
        {
            return new CallResult(CallResult.NONE, text, effects, null);
        }
        effects.removeIf((it) -> it.kind().compareTo(Verb.READ_BALANCE) > 0);
        return stop != null ? new CallResult(stop.code, stop.getMessage(), effects, null) : switch (thrown)
        {
            case CallRefusal refusal -> new CallResult(CallResult.DECLINED, refusal.code(), effects, null);
            case SavedDocuments.Unreadable _ -> new CallResult("DOCUMENT_UNREADABLE", "", effects, thrown);
            case null, default -> new CallResult("CALL_FAILED", "", effects, thrown);
        };
    }

    private String resultOf(final String json)
    {
        if (!input.isLarge() || isCheck || isShared())
        {
            return within(json);
        }
        final int length = utf8(json).length;
        refuseUnless(length <= input.scope().resultBytesMax, "PAYLOAD_TOO_LARGE", length > RESULT_BYTES_MAX ?
            "a result has at most " + RESULT_BYTES_MAX + " bytes of JSON" :
            "a result above " + VALUE_BYTES_MAX + " bytes needs a newer SDK");
        return json;
    }

    /** Refuses the call with a code of the schema, unless a condition holds. */
    void refuseUnless(final boolean condition, final String code, final String detail)
    {
        stop = stop == null && !condition ? new Stop(code, detail) : stop;
        if (stop != null)
        {
            throw stop;
        }
    }

    @Override
    public long accountId()
    {
        return isShared() ? 0 : input.account().id();
    }

    /** The ids of shared owners are above those of accounts. */
    boolean isShared()
    {
        return input.account().id() > Change.AMOUNT_MAX;
    }

    void requireLevelSeven()
    {
        refuseUnless(input.isLarge(), "TEMPLATE_UNKNOWN", "a call can do this once the upgrade is finalized");
    }

    Stream<CallEffect> effects()
    {
        return effects.stream();
    }

    @Override
    public long id()
    {
        return input.id();
    }

    @Override
    public long nowMs()
    {
        return input.nowMs();
    }

    @Override
    public GameRandom random()
    {
        reads.draw();
        return random;
    }

    @Override
    public <T> T config(final Class<T> record)
    {
        final String name = ConfigFiles.fileOf(record);
        if (outdated == null && isOutdated.test(name))
        {
            outdated = new CallResult(CallResult.OUTDATED, "config/" + name + ".json has changed since the client " +
                "has read it", effects().filter((it) -> it.kind().compareTo(Verb.READ_BALANCE) <= 0).toList(), null);
        }
        return ConfigFiles.valueOf(record);
    }

    @Override
    public long balance(final String asset)
    {
        return reads.balance(named(asset));
    }

    @Override
    public Map<String, Long> balances()
    {
        return reads.balances();
    }

    @Override
    public void grant(final String asset, final long amount)
    {
        final double share = purchaseShare();
        change(asset, share == 1 ? amountOf(amount, 0) : Math.round(amountOf(amount, 0) * share));
    }

    @Override
    public double purchaseShare()
    {
        return CallRules.isOfMoney(input.trigger()) && Json.parse("", input.arguments()) instanceof Map<?, ?> it &&
            it.get(CallRules.PURCHASE_SHARE) instanceof Number share ? share.doubleValue() : 1;
    }

    @Override
    public void spend(final String asset, final long amount)
    {
        change(asset, -amountOf(amount, 0));
    }

    private void change(final String asset, final long delta)
    {
        if (delta != 0)
        {
            add(Verb.ADD, named(asset), 0, delta, "");
            reads.add(asset, delta);
        }
    }

    @Override
    public <T extends Record> T load(final Class<T> record, final String name)
    {
        return stored.read(record, document(SavedDocuments.collectionOf(record), name));
    }

    @Override
    public <T extends Record> Map<String, T> loadAll(final Class<T> record)
    {
        final String collection = SavedDocuments.collectionOf(record);
        final Map<String, T> values = new TreeMap<>();
        reads.documents(collection, "").values().stream().filter(Objects::nonNull)
            .forEach((it) -> values.put(it.name(), stored.read(record, it)));
        return values;
    }

    @Override
    public void save(final String name, final Record value)
    {
        final String collection = SavedDocuments.collectionOf(value.getClass());
        final String json = stored.write(value, document(collection, name));
        store(collection, name, new UnsafeBuffer(utf8(json)));
        if (relist(value.getClass(), name))
        {
            within(json);
            refuseUnless(ListedFields.of(value.getClass()).fit(value), "WRITE_MALFORMED",
                "a listed text has at most " + Change.NAME_BYTES_MAX + " bytes");
        }
    }

    /** Has the index follow a changed document. @return false if the document is not listed. */
    boolean relist(final Class<?> record, final String name)
    {
        final List<String> fields =
            isShared() && name.equals(Saved.MAIN) ? ListedFields.of(record).storedNames() : List.of();
        final String collection = SavedDocuments.collectionOf(record);
        if (!fields.isEmpty() &&
            effects().noneMatch((it) -> it.kind() == Verb.LIST && it.collection().equals(collection)))
        {
            add(new CallEffect(Verb.LIST, collection, "", 0, 0, utf8(Json.print(fields))));
        }
        return !fields.isEmpty();
    }

    @Override
    public void delete(final Class<? extends Record> record, final String name)
    {
        final String collection = SavedDocuments.collectionOf(record);
        stored.onDeleted(collection, name);
        add(new CallEffect(Verb.DELETE, collection, named(name), 0, 0, new byte[0]));
        reads.collection(collection).put(name, null);
        relist(record, name);
    }

    @Override
    public Document document(final String collection, final String name)
    {
        return reads.documents(wordOf(collection), named(name)).get(name);
    }

    @Override
    public void store(final String collection, final String name, final DirectBuffer contents)
    {
        refuseUnless(!collection.equals(DocumentCollection.RATINGS), "WRITE_MALFORMED", "no service writes ratings");
        refuseUnless(contents.capacity() <= DocumentCollection.BYTES_MAX, "DOCUMENT_TOO_LARGE", "");
        final byte[] copy = new byte[contents.capacity()];
        contents.getBytes(0, copy);
        add(new CallEffect(Verb.PUT, wordOf(collection), named(name), 0, 0, copy));
        reads.collection(collection).put(name, new Document(collection, name, Change.ANY_VERSION, contents));
    }

    @Override
    public boolean canReach(final long accountId)
    {
        return !input.isLarge() || reads.fact("obstacle " + accountId).isEmpty();
    }

    @Override
    public void transfer(final long toAccountId, final String asset, final long amount)
    {
        if (escrow.answers(toAccountId))
        {
            escrow.pay(asset, amountOf(amount, 1));
            return;
        }
        add(Verb.TRANSFER, named(asset), other(toAccountId), amountOf(amount, 1), "");
        reads.add(asset, -amount);
    }

    @Override
    public long offer(
        final long toAccountId, final Map<String, Long> given, final Map<String, Long> wanted, final long expiresMs)
    {
        refuseUnless(!isShared(), "ACCOUNT_REQUIRED", "");
        refuseUnless(!given.isEmpty() && given.size() <= OFFER_ASSETS_MAX && wanted.size() <= OFFER_ASSETS_MAX,
            "WRITE_MALFORMED", "an offer gives 1 to 16 assets, and wants at most 16");
        Stream.of(given, wanted).forEach((side) -> side.forEach((asset, amount) -> amountOf(amount, 1)));
        Stream.of(given, wanted).forEach((side) -> side.keySet().forEach(this::named));
        final long id = random.nextLong() & Change.AMOUNT_MAX;
        add(Verb.OFFER, Long.toString(id), other(toAccountId), timeOf(expiresMs),
            Json.print(JsonValues.treeOf(Map.of("given", given, "wanted", wanted))));
        given.forEach((asset, amount) -> reads.add(asset, -amount));
        return id;
    }

    @Override
    public void accept(final long fromAccountId, final long offerId)
    {
        reads.settle(add(Verb.ACCEPT, unsettled(offerId), other(fromAccountId), 0, ""));
    }

    @Override
    public void withdraw(final long offerId)
    {
        final String name = unsettled(offerId);
        final CallEffect own = effects.stream()
            .filter((it) -> input.isLarge() && it.kind() == Verb.OFFER && it.name().equals(name)).findFirst()
            .orElse(null);
        if (effects.remove(own))
        {
            CallEffect.sideOf(own.text(), "given").forEach(reads::add);
        }
        else
        {
            reads.settle(add(Verb.WITHDRAW, name, 0, 0, ""));
        }
    }

    private String unsettled(final long offerId)
    {
        final String name = Long.toString(offerId);
        refuseUnless(effects.stream().noneMatch((it) -> it.name().equals(name) &&
            (it.kind() == Verb.ACCEPT || it.kind() == Verb.WITHDRAW)), "OFFER_UNKNOWN", "");
        return name;
    }

    @Override
    public void claim(final String key)
    {
        refuseUnless(!key.isEmpty() && utf8(key).length <= KEY_BYTES_MAX, "WRITE_MALFORMED",
            "a key has 1 to " + KEY_BYTES_MAX + " bytes");
        refuseUnless(effects.stream().noneMatch((it) -> it.kind() == Verb.CLAIM &&
            Arrays.equals(it.contents(), utf8(key))), "KEY_CLAIMED", "");
        add(Verb.CLAIM, "", 0, 0, key);
    }

    @Override
    public void notify(final long accountId, final Record notice)
    {
        if (!notice.getClass().isAnnotationPresent(Notice.class))
        {
            throw new IllegalArgumentException(notice.getClass().getName() + " must have @Notice");
        }
        add(Verb.NOTIFY, named(Names.of(notice.getClass()).get(0)), account(accountId), 0, jsonOf(notice));
    }

    @Override
    public void score(final String board, final long value)
    {
        refuseUnless(accountId() != 0, "ACCOUNT_REQUIRED", "");
        add(new CallEffect(Verb.SCORE, wordOf(board), "", 0, value, new byte[0]));
    }

    @Override
    public void record(final GameEvent event)
    {
        refuseUnless(!event.isTooLong(), "PAYLOAD_TOO_LARGE", "the fields of the event are too long");
        add(Verb.EVENT, event.name(), 0, 0, event.fields().toString());
        event.clear();
    }

    @Override
    public void schedule(final String name, final long dueMs, final Record value)
    {
        add(Verb.SCHEDULE, timer(name), 0, timeOf(dueMs), messageOf(value));
    }

    @Override
    public void cancel(final String name)
    {
        add(Verb.CANCEL, timer(name), 0, 0, "");
    }

    @Override
    public void send(final long accountId, final Record value)
    {
        add(Verb.SEND, "", accountId == 0 ? 0 : account(accountId), 0, messageOf(value));
    }

    @Override
    public void createInstance(final NewInstance instance, final Record ifFailed)
    {
        create(instance, false, ifFailed);
    }

    @Override
    public void createPartyInstance(final NewInstance instance, final Record ifFailed)
    {
        create(instance, true, ifFailed);
    }

    private void create(final NewInstance instance, final boolean isForParty, final Record ifFailed)
    {
        refuseUnless(input.isLarge(), "TEMPLATE_UNKNOWN", "a call creates instances once the upgrade is finalized");
        refuseUnless(accountId() != 0, "ACCOUNT_REQUIRED", "");
        refuseUnless(effects.stream().noneMatch((it) -> it.kind() == Verb.CREATE), "WRITE_MALFORMED",
            "a call creates at most one instance");
        add(InstanceEffects.of(instance, isForParty, messageOf(ifFailed)));
    }

    @Override
    public <R> Answer<R> ask(final SharedOwner owner, final Question<R> question)
    {
        return escrow.ask(owner, question);
    }

    @Override
    public SharedOwner owner()
    {
        if (!isShared())
        {
            throw new IllegalStateException("this call runs for an account, and not for a shared owner");
        }
        return OtherOwners.ownerOf(reads.fact("owner"));
    }

    @Override
    public long callerId()
    {
        return escrow.callerId();
    }

    @Override
    public long paid(final String asset)
    {
        return escrow.paid(asset);
    }

    @Override
    public <T extends Record> Map<String, T> received(final Class<T> record)
    {
        return escrow.received(record);
    }

    @Override
    public void give(final long toAccountId, final Class<? extends Record> record, final String name)
    {
        escrow.give(escrow.answers(toAccountId) ? 0 : other(toAccountId), record, name);
    }

    @Override
    public void send(final SharedOwner owner, final Record value)
    {
        add(Verb.SEND, keyOf(owner), 0, 0, messageOf(value));
    }

    @Override
    public void sendToAll(final Record value)
    {
        if (callerId() != 0)
        {
            throw new IllegalStateException("a call of an account cannot send to all; use a job or the backend");
        }
        add(Verb.VISIT, "", 0, 0, messageOf(value));
    }

    @Override
    public <T extends Record> SearchPage<T> list(final Search<T> search)
    {
        return new OtherOwners(this, reads).list(search.terms());
    }

    @Override
    public OwnerView about(final SharedOwner owner)
    {
        return new OtherOwners(this, reads).about(keyOf(owner));
    }

    @Override
    public AccountView about(final long accountId)
    {
        return new OtherOwners(this, reads).about(accountId);
    }

    @Override
    public Map<Long, String> names(final Collection<Long> accountIds)
    {
        return new OtherOwners(this, reads).names(accountIds);
    }

    @Override
    public void request(final WebRequest request, final Record then)
    {
        new OutsideEffects(this, reads).request(request, messageOf(then));
    }

    @Override
    public WebResponse response()
    {
        return new OutsideEffects(this, reads).response();
    }

    @Override
    public <T extends Record> Optional<T> response(final Class<T> record)
    {
        return new OutsideEffects(this, reads).response(record);
    }

    @Override
    public Purchase redeem(final Receipt receipt)
    {
        isRedeeming = true;
        return new OutsideEffects(this, reads).redeem(receipt);
    }

    /** Each guild has one key, so its id has no other spelling. */
    String keyOf(final SharedOwner owner)
    {
        requireLevelSeven();
        refuseUnless(owner.kind().matches("[a-z0-9-]{1,12}") && !owner.id().isEmpty() &&
            utf8(owner.id()).length <= OWNER_ID_BYTES_MAX && GameWrite.isShortText(owner.id()), "WRITE_MALFORMED",
            "a shared owner has a kind of 1 to 12 of a-z 0-9 -, and an id of 1 to " + OWNER_ID_BYTES_MAX + " bytes");
        refuseUnless(!owner.kind().equals("guild") || owner.id().matches("0|[1-9][0-9]{0,15}"), "RECEIVER_UNKNOWN", "");
        return owner.toString();
    }

    String messageOf(final Record value)
    {
        return named(Names.of(value.getClass()).get(0)) + " " + within(stored.writeTimer(value));
    }

    private String jsonOf(final Record value)
    {
        return within(JsonValues.forClients(value, value.getClass(), value.getClass(), true));
    }

    String within(final String json)
    {
        refuseUnless(utf8(json).length <= VALUE_BYTES_MAX, "PAYLOAD_TOO_LARGE",
            "a value has at most " + VALUE_BYTES_MAX + " bytes of JSON");
        return json;
    }

    CallEffect add(final Verb kind, final String name, final long account, final long amount, final String text)
    {
        return add(new CallEffect(kind, "", name, account, amount, utf8(text)));
    }

    CallEffect add(final CallEffect effect)
    {
        if (isCheck && effect.kind().compareTo(Verb.READ_BALANCE) > 0)
        {
            throw new IllegalStateException("a check has no effects, but this one has: " + effect);
        }
        if (effect.kind().compareTo(Verb.CREATE) > 0)
        {
            requireLevelSeven();
        }
        refuseUnless(effect.contents().length <= DocumentCollection.BYTES_MAX, "PAYLOAD_TOO_LARGE", "");
        bytes += effect.contents().length;
        count += input.isLarge() ? weightOf(effect.kind()) : 1;
        final int countMax = input.isLarge() ? EFFECTS_MAX : FORMER_EFFECTS_MAX;
        final int bytesMax = input.isLarge() ? EFFECT_BYTES_MAX : FORMER_EFFECT_BYTES_MAX;
        refuseUnless(count <= countMax && bytes <= bytesMax, "PAYLOAD_TOO_LARGE",
            "a call has at most " + countMax + " effects with " + bytesMax + " bytes");
        effects.add(effect);
        return effect;
    }

    /** A trade changes many balances. Its weight bounds the entries that one call adds to the ledger. */
    private static int weightOf(final Verb kind)
    {
        return switch (kind)
        {
            case WANT, READ, READ_BALANCE -> 0;
            case OFFER, ACCEPT, WITHDRAW -> OFFER_ASSETS_MAX;
            default -> 1;
        };
    }

    String named(final String name)
    {
        refuseUnless(!name.isEmpty() && GameWrite.isShortText(name), "WRITE_MALFORMED",
            "a name has 1 to " + Change.NAME_BYTES_MAX + " bytes, and no control character");
        return name;
    }

    private String timer(final String name)
    {
        refuseUnless(!name.isEmpty() && utf8(name).length <= TIMER_BYTES_MAX, "WRITE_MALFORMED",
            "the name of a timer has 1 to " + TIMER_BYTES_MAX + " bytes");
        return named(name);
    }

    String wordOf(final String word)
    {
        refuseUnless(AttributeSchema.isWord(word) && !GameTypeValidator.MUSTER_COLLECTIONS.contains(word),
            "WRITE_MALFORMED", "a collection or a leaderboard is 1 to 12 of a-z 0-9 - _ .");
        return word;
    }

    long amountOf(final long amount, final long least)
    {
        refuseUnless(amount >= least && amount <= Change.AMOUNT_MAX, "WRITE_MALFORMED",
            "an amount is from " + least + " to 2^53 - 1");
        return amount;
    }

    private static long timeOf(final long epochMs)
    {
        return Math.max(0, Math.min(epochMs, TIME_MS_MAX));
    }

    private long account(final long accountId)
    {
        refuseUnless(accountId > 0 && accountId <= Change.AMOUNT_MAX, "RECEIVER_UNKNOWN", "");
        return accountId;
    }

    private long other(final long accountId)
    {
        refuseUnless(accountId != accountId(), "RECEIVER_UNKNOWN", "the receiver must be another account");
        return account(accountId);
    }

    private static byte[] utf8(final String text)
    {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
