package io.muster.master.engine.command;

import io.muster.codecs.Capability;
import io.muster.codecs.ChangeSettingsEncoder;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.DeclareSamplesEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.SamplesListedDecoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** The node "plain" has only the sample arena. A studio's node has the game poker too. */
class SamplesTest
{
    private static final List<String> REFUSED = List.of("Refused 1 request 1 event 1 GAME_TYPE_UNKNOWN");

    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final TestLog log = TestLog.atLevel(Capability.STRICT_RULES.level());
    private final TestNode session = TestNode.session(log, 1).up();
    private final TestNode plain = declare(TestNode.game(log, 2, 6, "arena").up(), "arena");

    SamplesTest()
    {
        session.exchange((it) -> it.enter(11, 901, "ann"));
        setStrict(true);
    }

    @Test
    void shouldRunSamplesInAStrictClusterWithoutOwnGames()
    {
        assertEquals(List.of(), create("arena"));
        log.advance(100);

        assertEquals(1, instances());
    }

    @Test
    void shouldKeepSamplesOffOnAllNodesWhileTheStudiosNodeIsDown()
    {
        studio().send(BatchBuilder::deregister);
        log.addRestoredReplica();
        plain.restart();

        assertEquals(REFUSED, create("arena"));
    }

    @Test
    void shouldEndSamplesButNoOwnGameWhenTheClusterBecomesStrict()
    {
        setStrict(false);
        studio();
        create("arena");
        session.exchange((it) -> it.enter(12, 902, "bob").create(2, 1, "poker", 0));
        log.advance(100);
        assertEquals(2, instances());

        setStrict(true);
        log.advance(100);

        assertEquals(1, instances());
        assertTrue(session.receive().stream().anyMatch((it) -> it.startsWith("Refused 1 ")));
    }

    @Test
    void shouldEndSamplesAtLevel8WhateverTheLogSaysAboutStrict()
    {
        setStrict(false);
        studio();
        create("arena");

        log.raiseFeatureLevel(Capability.ONE_BEHAVIOUR.level());
        log.advance(100);

        assertEquals(0, instances());
    }

    @Test
    void shouldNotifyOtherGameNodesAndLaterMatchNodes()
    {
        studio();
        final TestNode match = TestNode.match(log, 4);
        match.register();

        assertEquals(List.of("FALSE arena", "TRUE arena"), listed(plain));
        assertEquals(List.of("TRUE arena"), listed(match));
    }

    @Test
    void shouldRunAnOwnGameWithTheNameOfAFormerSample()
    {
        declare(plain.restart(), "unregistered");

        assertEquals(List.of(), create("arena"));
        assertEquals(1, instances());
    }

    private TestNode studio()
    {
        return declare(TestNode.game(log, 3, 6, "arena", "poker").up(), "arena");
    }

    private TestNode declare(final TestNode node, final String sample)
    {
        node.send((it) -> it.add((buffer, at) ->
        {
            final DeclareSamplesEncoder command = new DeclareSamplesEncoder().wrapAndApplyHeader(buffer, at, header);
            command.samplesCount(1).next().gameType(sample).board(0);
            return command.encodedLength();
        }));
        return node;
    }

    private void setStrict(final boolean isStrict)
    {
        final ChangeSettingsEncoder command =
            new ChangeSettingsEncoder().wrapAndApplyHeader(new UnsafeBuffer(new byte[64]), 0, header);
        command.changesSeen(log.engine().settings().changes())
            .settingsCount(1).next().value(isStrict ? 1 : 0).setting(ClusterSetting.STRICT);
        assertEquals(ApplyResult.APPLIED, log.apply(command.buffer(), command.limit()));
        session.receive(0, (event, offset) -> offset);
    }

    private List<String> create(final String game)
    {
        return session.exchange((it) -> it.create(1, 1, game, 0)).stream()
            .filter((it) -> it.startsWith("Refused")).toList();
    }

    private int instances()
    {
        return QueryResult.of(log.engine(), new FindRecordsBuilder("instances"), 0).rows.size();
    }

    private static List<String> listed(final TestNode node)
    {
        return node.receive(SamplesListedDecoder.TEMPLATE_ID, (buffer, offset) ->
        {
            final SamplesListedDecoder event =
                new SamplesListedDecoder().wrapAndApplyHeader(buffer, offset, new MessageHeaderDecoder());
            return event.hasOwnGames() + " " + event.samples().next().gameType();
        });
    }
}
