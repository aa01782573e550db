package io.muster.master.engine.standby;

import io.muster.codecs.Capability;
import io.muster.codecs.InstanceMissingEncoder;
import io.muster.codecs.MakeDurableEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.ResumeInstancesEncoder;
import io.muster.codecs.SuspendNodeEncoder;
import io.muster.codecs.TakeOverDecoder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.command.ApplyResult;
import io.muster.master.engine.settings.FeatureLevel;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The instances 1 and 2 run on the only game node, whose first incarnation is 1. */
class SavedGamesTest
{
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TestLog log = TestLog.atLevel(Capability.SAVED_GAMES.level());
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode session = TestNode.session(log, 1).up();

    @BeforeEach
    void startTwoInstances()
    {
        session.send((it) ->
            it.enter(11, 901, "ann").enter(12, 902, "bob").create(1, 1, "arena", 0).create(2, 1, "arena", 0));
        game.exchange((it) -> it.started(1).accepted(1, 1).started(2).accepted(2, 2));
        log.addRestoredReplica();
    }

    @Test
    void shouldResumeTheInstancesThatTheNodeDoesNotMiss()
    {
        game.registerWithGamesOf(1);
        game.send((it) -> it.add((buffer, at) ->
            new InstanceMissingEncoder().wrapAndApplyHeader(buffer, at, header).instanceId(1).encodedLength()));

        assertEquals(List.of("2 after 0"), resume());
        assertEquals(1, log.engine().instances());
    }

    @Test
    void shouldResumeTheGamesOfAnOldNodeAfterTheConversion()
    {
        game.build(Capability.SAVED_GAMES.level()).registerWithGamesOf(1);
        resume();
        final long saved = game.incarnation();

        assertEquals(ApplyResult.APPLIED, log.raiseFeatureLevel(FeatureLevel.NEWEST));
        log.advance(TestLog.SETTINGS.leaseMs() + 1_000);
        game.build(FeatureLevel.NEWEST).registerWithGamesOf(saved);

        assertEquals(2, resume().size());
    }

    @Test
    void shouldAcceptTheSameGamesAgainUntilTheyHaveResumed()
    {
        game.registerWithGamesOf(1);
        game.registerWithGamesOf(1);
        assertEquals(2, resume().size());

        game.registerWithGamesOf(1);

        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldRefuseGamesThatWereSavedBeforeARestore()
    {
        final TestLog restored = new TestLog(TestLog.restore(TestLog.SETTINGS, TestLog.snapshotOf(log.engine())));
        restored.engine().beginHistory(log.timestampMs(), log.position(), 7);
        final TestNode restarted = TestNode.game(restored, 2, 3, "arena");
        restarted.register();

        restarted.registerWithGamesOf(1);

        assertEquals(0, restored.engine().instances());
    }

    @Test
    void shouldTellANodeHowManyCommandsOfADurableInstanceAreApplied()
    {
        game.send((it) -> it.add((buffer, at) ->
            new MakeDurableEncoder().wrapAndApplyHeader(buffer, at, header).instanceId(1).encodedLength()));
        game.send((it) -> it.released(1, 77).released(2, 77).released(1, 78));
        log.addRestoredReplica();

        game.registerWithGamesOf(1);

        assertEquals(List.of("1 after 2", "2 after 0"), resume());
    }

    @Test
    void shouldKeepAStoppedNodeOnlyWhileNoOtherGameNodeServes()
    {
        final long reclaimMs = TestLog.SETTINGS.leaseMs() + TestLog.SETTINGS.reclaimMs();
        game.send((it) -> it.add((buffer, at) ->
            new SuspendNodeEncoder().wrapAndApplyHeader(buffer, at, header).encodedLength()));
        log.advance(2 * reclaimMs);
        assertTrue(game.isUp());

        final TestNode other = TestNode.game(log, 3, 3, "arena").up();
        for (long ms = 0; ms < reclaimMs; ms += 1_000)
        {
            log.advance(1_000);
            other.heartbeat();
        }

        assertFalse(game.isUp());
        assertEquals(0, log.engine().instances());
    }

    @Test
    void shouldBeginTheGraceTimeWhenASessionNodeIsBack()
    {
        session.send((it) -> it.deregister());
        log.advance(2 * TestLog.SETTINGS.graceMs());
        session.register();

        for (long ms = 1_000; ms <= TestLog.SETTINGS.graceMs(); ms += 1_000)
        {
            assertEquals(2, log.engine().users());
            log.advance(1_000);
            session.heartbeat();
        }

        assertEquals(0, log.engine().users());
    }

    private List<String> resume()
    {
        game.send((it) -> it.add((buffer, at) ->
            new ResumeInstancesEncoder().wrapAndApplyHeader(buffer, at, header).encodedLength()));
        return game.receive(TakeOverDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final TakeOverDecoder event =
                new TakeOverDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return event.instanceId() + " after " + event.commandCount();
        });
    }
}
