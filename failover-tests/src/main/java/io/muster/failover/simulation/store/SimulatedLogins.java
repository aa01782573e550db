package io.muster.failover.simulation.store;

import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.AuthenticatedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.NameCheckedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.account.AccountMessages;
import io.muster.world.link.Outbox;
import io.muster.world.profile.Profile;
import io.muster.world.profile.Profiles;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/** Logins without a database: the subject of a credential is the id of its account, and every name is free. */
record SimulatedLogins(Outbox outbox, SimulatedBans bans) implements AccountMessages, Profiles
{
    /** The last account that a visit reaches. */
    static final int LISTED_MAX = 600;

    @Override
    public Profiles profiles()
    {
        return this;
    }

    /** Every positive id is an account unless it was removed, and its name is the id. */
    @Override
    public CompletableFuture<Map<Long, Profile>> byIds(final Collection<Long> accountIds)
    {
        final Map<Long, Profile> found = new TreeMap<>();
        accountIds.stream().filter(bans::exists).forEach((id) -> found.put(id, new Profile(id, id.toString(), 0)));
        return CompletableFuture.completedFuture(found);
    }

    @Override
    public CompletableFuture<Optional<Profile>> byName(final String name)
    {
        return CompletableFuture.completedFuture(Optional.of(name).filter((it) -> it.matches("[1-9][0-9]{0,17}"))
            .map((it) -> new Profile(Long.parseLong(it), it, 0)));
    }

    @Override
    public CompletableFuture<List<Long>> idsAfter(final long accountId, final int idsMax)
    {
        return CompletableFuture.completedFuture(
            LongStream.rangeClosed(accountId + 1, LISTED_MAX).limit(idsMax).boxed().toList());
    }

    @Override
    public void on(final AuthenticateDecoder packet)
    {
        final long connectionId = packet.connectionId();
        final long callId = packet.callId();
        final long keyHigh = packet.nameKeyHigh();
        final long keyLow = packet.nameKeyLow();
        final String name = packet.name();
        final long accountId = Long.parseLong(packet.subject());
        final int keyEpoch = bans.keyEpoch(accountId);
        final RefusalCode code = bans.refuses(accountId) ? RefusalCode.ACCOUNT_BANNED : RefusalCode.NONE;
        outbox.send(packet.nodeId(), (into, header) -> new AuthenticatedEncoder().wrapAndApplyHeader(into, 0, header)
            .connectionId(connectionId).callId(callId).accountId(accountId).nameKeyHigh(keyHigh).nameKeyLow(keyLow)
            .tokenExpiresMs(0).untilMs(0).keyEpoch(keyEpoch).code(code).isCreated(BooleanType.FALSE).credentialId(0)
            .isStale(BooleanType.FALSE).name(name).putToken(new byte[0], 0, 0).detail("").limit());
    }

    @Override
    public void on(final CheckNameDecoder packet)
    {
        final long connectionId = packet.connectionId();
        final long keyHigh = packet.nameKeyHigh();
        final long keyLow = packet.nameKeyLow();
        outbox.send(packet.nodeId(), (buffer, header) -> new NameCheckedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).nameKeyHigh(keyHigh).nameKeyLow(keyLow).code(RefusalCode.NONE).name("")
            .detail("").limit());
    }
}
