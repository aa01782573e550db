package io.muster.failover.simulation.service;

import io.muster.codecs.CallRefusedDecoder;
import io.muster.codecs.CallServiceEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.ServiceRepliedDecoder;
import io.muster.failover.simulation.player.PlayerFacet;
import io.muster.failover.simulation.player.SimulatedPlayer;
import io.muster.failover.simulation.runtime.InvariantViolation;
import io.muster.failover.simulation.runtime.SeededRandom;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A player that makes one call of the {@link Bank} at a time, and repeats it until it has an outcome. */
final class CallerFacet implements PlayerFacet
{
    private static final int POLLS_PER_ATTEMPT = 5;
    /** Above the call ids of other facets. */
    private static final long FIRST_CALL_ID = 1_000L << 32;
    /** After these codes an earlier attempt may be applied. */
    private static final Set<RefusalCode> WITHOUT_OUTCOME = Set.of(RefusalCode.STORE_AWAY, RefusalCode.RATE_LIMITED,
        RefusalCode.NO_WORLD_NODE, RefusalCode.NOT_LOGGED_IN);

    final long accountId;
    final List<Sent> calls = new ArrayList<>();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final SimulatedPlayer player;
    private final ServiceFeature feature;
    private int polls;

    /** A call, whose number is its place in the list. */
    static final class Sent
    {
        Bank.Action action;
        long other;
        /** The result, the name of the refusal, or null. */
        String reply;
    }

    CallerFacet(final SimulatedPlayer player, final long accountId, final ServiceFeature feature)
    {
        this.player = player;
        this.accountId = accountId;
        this.feature = feature;
    }

    @Override
    public void act(final SeededRandom random)
    {
        final long other = feature.facets.get(random.below(feature.facets.size())).accountId;
        if (accountId != 0 && other != 0 && other != accountId && !isWaiting())
        {
            final Sent call = new Sent();
            call.action = Bank.Action.values()[random.below(Bank.Action.values().length)];
            call.other = other;
            calls.add(call);
            polls = 0;
            send();
        }
    }

    @Override
    public boolean isWaiting()
    {
        return !calls.isEmpty() && calls.get(calls.size() - 1).reply == null;
    }

    @Override
    public void poll()
    {
        if (isWaiting() && ++polls % POLLS_PER_ATTEMPT == 0)
        {
            send();
        }
    }

    private void send()
    {
        final int number = calls.size() - 1;
        final Sent call = calls.get(number);
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        player.send(buffer, new CallServiceEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder())
            .callId(FIRST_CALL_ID + number).attempt((short)(polls / POLLS_PER_ATTEMPT & Byte.MAX_VALUE))
            .writer(accountId).number(number)
            .method(call.action == Bank.Action.ASK ? "bank.ask" : "bank.act")
            .arguments("{\"number\":" + number + ",\"action\":\"" + call.action + "\",\"other\":" + call.other + "}")
            .configs("").limit());
    }

    @Override
    public void onFrame(final int templateId, final DirectBuffer frame)
    {
        if (templateId == ServiceRepliedDecoder.TEMPLATE_ID)
        {
            final ServiceRepliedDecoder reply = new ServiceRepliedDecoder().wrapAndApplyHeader(frame, 0, header);
            onReply(reply.callId(), reply.result());
        }
        else if (templateId == CallRefusedDecoder.TEMPLATE_ID)
        {
            final CallRefusedDecoder refusal = new CallRefusedDecoder().wrapAndApplyHeader(frame, 0, header);
            if (refusal.callId() >= FIRST_CALL_ID && !WITHOUT_OUTCOME.contains(refusal.code()))
            {
                onReply(refusal.callId(), refusal.code().name());
            }
        }
    }

    private void onReply(final long callId, final String reply)
    {
        final Sent call = calls.get((int)(callId - FIRST_CALL_ID));
        InvariantViolation.check(call.reply == null || call.reply.equals(reply), ServiceFeature.CALL_ONCE,
            player + " has got " + reply + " for a call that was answered with " + call.reply);
        call.reply = reply;
    }
}
