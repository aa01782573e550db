package io.muster.master.engine.standby;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.InstanceBlockedEncoder;
import io.muster.codecs.InstanceStartedEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PrimarySilentEncoder;
import io.muster.codecs.StandbyReadyEncoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** The instances 1 and 2 run on node 2, and have their standbys on node 3. A step of instance 1 does not end. */
class BlockedInstanceTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TestLog log = TestLog.atLevel(Capability.GUARDED_TAKEOVERS.level());
    private final TestNode primary = TestNode.game(log, 2, 3, "arena").up();
    private TestNode standby;

    @BeforeEach
    void pairAndBlock()
    {
        TestNode.session(log, 1).up().send((it) ->
            it.enter(11, 901, "ann").enter(12, 902, "bob").create(1, 1, "arena", 0).create(2, 1, "arena", 0));
        standby = TestNode.game(log, 3, 3, "arena").up();
        for (final long id : new long[]{ 1, 2 })
        {
            primary.send((it) -> it
                .add((buffer, at) -> new InstanceStartedEncoder().wrapAndApplyHeader(buffer, at, header)
                    .instanceId(id).wantsStandby(BooleanType.TRUE).encodedLength())
                .accepted(id, id)
                .add((buffer, at) -> new StandbyReadyEncoder().wrapAndApplyHeader(buffer, at, header)
                    .instanceId(id).epoch(id).encodedLength()));
        }
        setBlocked(BooleanType.TRUE);
        log.addRestoredReplica();
    }

    @Test
    void shouldLetOnlyTheOtherStandbyTakeOverUntilTheStepHasEnded()
    {
        askToTakeOver(1);
        askToTakeOver(2);
        assertEquals(List.of("1 node=2", "2 node=3"), instances());

        setBlocked(BooleanType.FALSE);
        askToTakeOver(1);

        assertEquals(List.of("1 node=3", "2 node=3"), instances());
    }

    @Test
    void shouldEndTheBlockedInstanceWithItsNode()
    {
        primary.send((it) -> it.deregister());

        assertEquals(List.of("2 node=3"), instances());
    }

    private void setBlocked(final BooleanType isBlocked)
    {
        primary.send((it) -> it.add((buffer, at) -> new InstanceBlockedEncoder().wrapAndApplyHeader(buffer, at, header)
            .instanceId(1).isBlocked(isBlocked).encodedLength()));
    }

    private void askToTakeOver(final long id)
    {
        standby.send((it) -> it.add((buffer, at) -> new PrimarySilentEncoder().wrapAndApplyHeader(buffer, at, header)
            .instanceId(id).epoch(id).encodedLength()));
    }

    private List<String> instances()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("instances").columns("id", "node"), 0).rows;
    }
}
