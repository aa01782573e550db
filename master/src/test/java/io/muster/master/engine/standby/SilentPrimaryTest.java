package io.muster.master.engine.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PrimarySilentEncoder;
import io.muster.codecs.StandbyReadyEncoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.junit.jupiter.api.Assertions.assertEquals;

class SilentPrimaryTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    /** The only player of instance 2 waits for its seat. The players of the instances 1 and 3 have theirs. */
    @ParameterizedTest
    @CsvSource({ "5, [1]", "6, '[1, 2]'" })
    void shouldLetAStandbyTakeOverBeforeItsOffersAreWithdrawn(final int level, final String takenOver)
    {
        final TestLog log = TestLog.atLevel(level);
        final TestNode primary = TestNode.game(log, 2, 3, "arena").up();
        TestNode.session(log, 1).up().send((it) -> it.enter(11, 901, "ann").enter(12, 902, "bob").enter(13, 903, "cat")
            .create(1, 1, "arena", 0).create(2, 1, "arena", 0).create(3, 1, "arena", 0));
        final TestNode standby = TestNode.game(log, 3, 3, "arena").up();
        for (final long id : new long[]{ 1, 2, 3 })
        {
            primary.send((it) -> it
                .add((buffer, at) -> new InstanceStartedEncoder().wrapAndApplyHeader(buffer, at, header)
                    .instanceId(id).wantsStandby(BooleanType.TRUE).encodedLength())
                .add((buffer, at) -> new StandbyReadyEncoder().wrapAndApplyHeader(buffer, at, header)
                    .instanceId(id).epoch(id).encodedLength()));
        }
        primary.send((it) -> it.accepted(1, 1).accepted(3, 3));
        log.addRestoredReplica();

        standby.send((it) -> it.add((buffer, at) -> new PrimarySilentEncoder().wrapAndApplyHeader(buffer, at, header)
            .instanceId(1).epoch(1).encodedLength()));

        assertEquals(takenOver, standby.receive(TakeOverDecoder.TEMPLATE_ID, (buffer, at) ->
            new TakeOverDecoder().wrapAndApplyHeader(buffer, at, new MessageHeaderDecoder()).instanceId()).toString());
    }
}
