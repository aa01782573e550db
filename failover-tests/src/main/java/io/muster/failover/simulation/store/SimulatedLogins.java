package io.muster.failover.simulation.store;

import io.muster.codecs.AuthenticateDecoder;
import io.muster.codecs.AuthenticatedEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.CheckNameDecoder;
import io.muster.codecs.NameCheckedEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.world.account.AccountMessages;
import io.muster.world.link.Outbox;

/** Logins without a database: the subject of a credential is the id of its account, and every name is free. */
record SimulatedLogins(Outbox outbox) implements AccountMessages
{
    @Override
    public void on(final AuthenticateDecoder packet)
    {
        final long connectionId = packet.connectionId();
        final long callId = packet.callId();
        final long keyHigh = packet.nameKeyHigh();
        final long keyLow = packet.nameKeyLow();
        final String name = packet.name();
        final long accountId = Long.parseLong(packet.subject());
        outbox.send(packet.nodeId(), (into, header) -> new AuthenticatedEncoder().wrapAndApplyHeader(into, 0, header)
            .connectionId(connectionId).callId(callId).accountId(accountId).nameKeyHigh(keyHigh).nameKeyLow(keyLow)
            .tokenExpiresMs(0).untilMs(0).keyEpoch(0).code(RefusalCode.NONE).isCreated(BooleanType.FALSE).name(name)
            .putToken(new byte[0], 0, 0).detail("").limit());
    }

    @Override
    public void on(final CheckNameDecoder packet)
    {
        final long connectionId = packet.connectionId();
        final long keyHigh = packet.nameKeyHigh();
        final long keyLow = packet.nameKeyLow();
        outbox.send(packet.nodeId(), (buffer, header) -> new NameCheckedEncoder().wrapAndApplyHeader(buffer, 0, header)
            .connectionId(connectionId).nameKeyHigh(keyHigh).nameKeyLow(keyLow).code(RefusalCode.NONE).limit());
    }
}
