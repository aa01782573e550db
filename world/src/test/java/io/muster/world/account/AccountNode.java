package io.muster.world.account;

import io.aeron.logbuffer.FragmentHandler;
import io.muster.codecs.AccountDescribedDecoder;
import io.muster.codecs.AccountRevokedEncoder;
import io.muster.codecs.AuthenticateEncoder;
import io.muster.codecs.AuthenticatedDecoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CheckNameEncoder;
import io.muster.codecs.CredentialConfirmedDecoder;
import io.muster.codecs.CredentialKind;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NameCheckedDecoder;
import io.muster.codecs.PlayerCallEncoder;
import io.muster.codecs.PlayerReplyDecoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameUserDecoder;
import io.muster.codecs.ResetStep;
import io.muster.codecs.RestateBanDecoder;
import io.muster.codecs.RevokeAccountDecoder;
import io.muster.codecs.SlotsChangedEncoder;
import io.muster.codecs.UserRenamedEncoder;
import io.muster.codecs.frame.Flow;
import io.muster.codecs.frame.FrameSchema;
import io.muster.codecs.world.NameKey;
import io.muster.node.Await;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import io.muster.world.DatabaseIds;
import io.muster.world.WorldAgent;
import io.muster.world.WorldFeatures;
import io.muster.world.link.Outbox;
import io.muster.world.link.WorldBackend;
import io.muster.world.store.Store;
import io.muster.world.stream.EventIntake;
import io.muster.world.stream.EventPublisher;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.UnsafeBuffer;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;

import static io.muster.codecs.frame.MusterFrames.FRAMES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

/** A world node with accounts, whose session node and master are the test. It sweeps only when the test says so. */
final class AccountNode implements WorldBackend, EventIntake
{
    private static final int SESSION_NODE = 11;
    private static final long HANG_S = 60;

    final Counters counters = new Counters();
    final List<String> warnings = new CopyOnWriteArrayList<>();
    final Queue<Revoked> revocations = new ArrayDeque<>();
    final Queue<RenameUserDecoder> renames = new ArrayDeque<>();
    final List<String> events = new CopyOnWriteArrayList<>();
    /** The account and the end of the ban of each RevokeAccount and RestateBan. */
    final List<List<Long>> bans = new ArrayList<>();
    final Accounts accounts;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final Queue<DirectBuffer> inbound = new ArrayDeque<>();
    private final Queue<Answer> answers = new ArrayDeque<>();
    private final Semaphore wakes = new Semaphore(0);
    private final WorldAgent agent;
    private final EventPublisher publisher;

    boolean isLinked = true;
    volatile int level = MessageHeaderEncoder.SCHEMA_VERSION;
    volatile boolean storesEvents = true;

    /** The fields of Authenticated, NameChecked, AccountDescribed or CallRefused. */
    record Answer(
        RefusalCode code,
        long accountId,
        String name,
        NameKey nameKey,
        int keyEpoch,
        boolean isCreated,
        String token,
        long untilMs,
        String detail,
        List<Credential> credentials,
        long credentialId,
        boolean isStale)
    {
        static Answer of(final RefusalCode code, final long untilMs, final String detail)
        {
            return new Answer(code, 0, "", null, 0, false, "", untilMs, detail, List.of(), 0, false);
        }

        /** Returns this login as a connection knows it that has resumed the user by a key. */
        Answer resumed()
        {
            return new Answer(
                code, accountId, name, nameKey, keyEpoch, isCreated, token, untilMs, detail, credentials, 0, isStale);
        }
    }

    record Revoked(long commandId, long accountId, int keyEpoch, RefusalCode code)
    {
    }

    AccountNode(final Map<String, String> overrides, final Store store, final EpochClock clock)
    {
        final Map<String, String> values = new HashMap<>(Map.of("accounts.hashMemory", "8k"));
        values.putAll(overrides);
        final Settings settings = Settings.of(null, values);
        final AccountSettings accountSettings = new AccountSettings(settings);
        settings.validate();
        final Outbox outbox = new Outbox(wakes::release);
        publisher = new EventPublisher(this, "/test", clock, this::storeEvents);
        accounts = new Accounts(accountSettings, store, outbox, publisher, counters, clock, warnings::add);
        agent = new WorldAgent(41, () -> 0, (listener) -> this, () -> new DatabaseIds(0, 0, 0, 0), outbox,
            new WorldFeatures(outbox, store, accounts.messages()), counters);
        accounts.followLevel(() -> level);
        event((buffer, encoder) ->
        {
            final SlotsChangedEncoder slots = new SlotsChangedEncoder().wrapAndApplyHeader(buffer, 0, encoder);
            slots.epoch(1).storeId(1).nodesCount(1).next().nodeId(41);
            return slots.limit();
        });
    }

    /** Connects to the database if it is away, and does the work of one second. */
    AccountNode sweep()
    {
        accounts.sweep().exceptionally((away) -> null).orTimeout(HANG_S, TimeUnit.SECONDS).join();
        agent.doWork();
        return this;
    }

    /** Confirms the next RenameUser, and returns its name and whether it is final. */
    String confirmRename()
    {
        final RenameUserDecoder command = await(renames);
        event((buffer, encoder) ->
            new UserRenamedEncoder().wrapAndApplyHeader(buffer, 0, encoder).commandId(command.commandId()).limit());
        return command.name() + " " + command.isFinal();
    }

    /** Waits for the printed mail with a code that has a number, from 1. */
    String mailedCode(final int number)
    {
        final Supplier<List<String>> codes = () -> Pattern.compile(" ([A-Z0-9]{5}-[A-Z0-9]{5}) ")
            .matcher(warnings.toString()).results().map((it) -> it.group(1)).toList();
        Await.until(HANG_S, () -> "mail " + number, () -> codes.get().size() >= number);
        return codes.get().get(number - 1);
    }

    private void storeEvents()
    {
        publisher.poll(0);
    }

    @Override
    public CompletableFuture<Void> append(final List<String> lines)
    {
        if (!storesEvents)
        {
            return new CompletableFuture<>();
        }
        events.addAll(lines);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public boolean isFull()
    {
        return false;
    }

    Answer ask(final Outbox.Encoding packet)
    {
        return send(packet).answer();
    }

    AccountNode send(final Outbox.Encoding packet)
    {
        inbound.add(encode(packet));
        agent.doWork();
        assertEquals(0, counters.value("packets_malformed_total"));
        return this;
    }

    Answer answer()
    {
        return await(answers);
    }

    Revoked revocation()
    {
        return await(revocations);
    }

    void confirm(final Revoked command)
    {
        event((buffer, encoder) ->
            new AccountRevokedEncoder().wrapAndApplyHeader(buffer, 0, encoder).commandId(command.commandId).limit());
    }

    private void event(final Outbox.Encoding event)
    {
        final DirectBuffer message = encode(event);
        agent.onEvent(FrameSchema.templateId(message, 0), message, 0, message.capacity());
    }

    private <T> T await(final Queue<T> queue)
    {
        try
        {
            for (agent.doWork(); queue.isEmpty(); agent.doWork())
            {
                assertTrue(wakes.tryAcquire(HANG_S, TimeUnit.SECONDS), "no message has arrived");
            }
            return queue.remove();
        }
        catch (final InterruptedException ex)
        {
            return fail(ex);
        }
    }

    private static DirectBuffer encode(final Outbox.Encoding message)
    {
        final MutableDirectBuffer buffer = new ExpandableArrayBuffer();
        final int length = message.encode(buffer, new MessageHeaderEncoder());
        return new UnsafeBuffer(buffer, 0, length);
    }

    /** Returns an Authenticate message. @param id of both the connection and the call. */
    static Outbox.Encoding authenticate(
        final long id, final long network, final CredentialKind kind, final boolean mayCreate, final String... texts)
    {
        return authenticate(id, network, kind, mayCreate ? null : ResetStep.NONE, texts);
    }

    /** @param reset null for a login that may create an account. */
    static Outbox.Encoding authenticate(
        final long id, final long network, final CredentialKind kind, final ResetStep reset, final String... texts)
    {
        final boolean mayCreate = reset == null;
        final NameKey key = NameKey.ofFolded(NameKey.fold(texts[0]));
        final byte[] secret = texts[2].getBytes(StandardCharsets.UTF_8);
        return (buffer, encoder) -> new AuthenticateEncoder().wrapAndApplyHeader(buffer, 0, encoder).connectionId(id)
            .callId(id).nameKeyHigh(key.high()).nameKeyLow(key.low()).networkHigh(network).networkLow(0)
            .nodeId(SESSION_NODE).kind(kind).mayCreate(mayCreate ? BooleanType.TRUE : BooleanType.FALSE)
            .reset(mayCreate ? ResetStep.NONE : reset).isFull(BooleanType.FALSE).name(texts[0])
            .subject(texts[1]).putSecret(secret, 0, secret.length).limit();
    }

    /** Returns an Authenticate message as a full session node sends it. */
    static Outbox.Encoding ofFullNode(final Outbox.Encoding authenticate)
    {
        return (buffer, encoder) ->
        {
            final int length = authenticate.encode(buffer, encoder);
            new AuthenticateEncoder().wrapAndApplyHeader(buffer, 0, encoder).isFull(BooleanType.TRUE);
            return length;
        };
    }

    static Outbox.Encoding checkName(final String name)
    {
        final NameKey key = NameKey.ofFolded(NameKey.fold(name));
        return (buffer, encoder) -> new CheckNameEncoder().wrapAndApplyHeader(buffer, 0, encoder).connectionId(1)
            .nameKeyHigh(key.high()).nameKeyLow(key.low()).nodeId(SESSION_NODE).name(name).limit();
    }

    /** Returns a PlayerCall of the connection that has got a reply to its login. */
    static Outbox.Encoding call(final Answer login, final long network, final Outbox.Encoding call)
    {
        final DirectBuffer message = encode(call);
        return (buffer, encoder) -> new PlayerCallEncoder().wrapAndApplyHeader(buffer, 0, encoder).connectionId(1)
            .accountId(login.accountId).networkHigh(network).networkLow(0).nodeId(SESSION_NODE).keyEpoch(login.keyEpoch)
            .credentialId(login.credentialId).putMessage(message, 0, message.capacity()).limit();
    }

    @Override
    public int poll(final long nowNs, final FragmentHandler packets)
    {
        for (DirectBuffer packet = inbound.poll(); packet != null; packet = inbound.poll())
        {
            packets.onFragment(packet, 0, packet.capacity(), null);
        }
        return 0;
    }

    @Override
    public boolean sendCommand(final DirectBuffer buffer, final int offset, final int length)
    {
        if (FrameSchema.templateId(buffer, offset) == RenameUserDecoder.TEMPLATE_ID)
        {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, buffer, offset, length);
            return renames.add(new RenameUserDecoder().wrapAndApplyHeader(copy, 0, header));
        }
        if (FrameSchema.templateId(buffer, offset) == RestateBanDecoder.TEMPLATE_ID)
        {
            final RestateBanDecoder ban = new RestateBanDecoder().wrapAndApplyHeader(buffer, offset, header);

            return isLinked && bans.add(List.of(ban.accountId(), ban.untilMs()));
        }

        final RevokeAccountDecoder command = new RevokeAccountDecoder().wrapAndApplyHeader(buffer, offset, header);
        bans.add(List.of(command.accountId(), command.banUntilMs()));
        return isLinked &&
            revocations.add(new Revoked(command.commandId(), command.accountId(), command.keyEpoch(), command.code()));
    }

    @Override
    public void sendPacket(final int nodeId, final DirectBuffer buffer, final int length)
    {
        assertEquals(SESSION_NODE, nodeId);
        assertEquals(RefusalCode.NONE, FRAMES.check(Flow.of("world>session"), buffer, 0, length));
        answers.add(decode(buffer));
    }

    private Answer decode(final DirectBuffer buffer)
    {
        final DirectBuffer view = new UnsafeBuffer(0, 0);
        switch (FrameSchema.templateId(buffer, 0))
        {
            case AuthenticatedDecoder.TEMPLATE_ID:
                final AuthenticatedDecoder login = new AuthenticatedDecoder().wrapAndApplyHeader(buffer, 0, header);
                final String name = login.name();
                login.wrapToken(view);
                return new Answer(login.code(), login.accountId(), name,
                    new NameKey(login.nameKeyHigh(), login.nameKeyLow()), login.keyEpoch(),
                    login.isCreated() == BooleanType.TRUE, view.getStringWithoutLengthAscii(0, view.capacity()),
                    login.untilMs(), login.detail(), List.of(), login.credentialId(),
                    login.isStale() == BooleanType.TRUE);
            case NameCheckedDecoder.TEMPLATE_ID:
                return Answer.of(new NameCheckedDecoder().wrapAndApplyHeader(buffer, 0, header).code(), 0, "");
            case CredentialConfirmedDecoder.TEMPLATE_ID:
                return Answer.of(RefusalCode.NONE, 0, "");
            case PlayerReplyDecoder.TEMPLATE_ID:
                new PlayerReplyDecoder().wrapAndApplyHeader(buffer, 0, header).wrapMessage(view);
                return decode(view);
            case CallRefusedDecoder.TEMPLATE_ID:
                final CallRefusedDecoder refused = new CallRefusedDecoder().wrapAndApplyHeader(buffer, 0, header);
                return Answer.of(refused.code(), refused.untilMs(), refused.detail());
            default:
                final AccountDescribedDecoder reply =
                    new AccountDescribedDecoder().wrapAndApplyHeader(buffer, 0, header);
                final List<Credential> credentials = new ArrayList<>();
                reply.credentials().forEach(
                    (it) -> credentials.add(new Credential(it.credentialId(), it.kind(), "", it.label(), 0)));
                return new Answer(
                    RefusalCode.NONE, reply.accountId(), reply.name(), null, 0, false, "", 0, "", credentials, 0,
                    false);
        }
    }

    @Override
    public void onPeerUp(final int nodeId, final String playEndpoint)
    {
    }

    @Override
    public void onPeerGone(final int nodeId)
    {
    }

    @Override
    public void close()
    {
        accounts.close();
    }
}
