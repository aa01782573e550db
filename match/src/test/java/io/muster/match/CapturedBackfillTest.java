package io.muster.match;

import io.muster.codecs.BackfillSeatDecoder;
import io.muster.codecs.BackfillSeatEncoder;
import io.muster.codecs.BooleanType;
import io.muster.codecs.Keyword;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.NodeKind;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.match.PlayerAttributes;
import io.muster.match.link.QueueJournal;
import io.muster.match.offline.CapturedQueues;
import io.muster.match.ticket.Member;
import io.muster.node.capture.Capture;
import io.muster.node.capture.CaptureSettings;
import io.muster.node.capture.CaptureWriter;
import io.muster.node.settings.Settings;
import io.muster.node.status.Counters;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;

import static io.muster.match.MatchFixture.expect;
import static io.muster.match.MatchFixture.teams;

class CapturedBackfillTest
{
    private static final long QUEUE = Keyword.of("duel");
    private static final long INSTANCE_ID = 12;

    @Test
    void shouldExplainAFreeSeatFromACaptureWhileTheInstanceWantsPlayers(@TempDir final Path folder)
    {
        final CaptureSettings settings =
            new CaptureSettings(Settings.of(null, Map.of("capture.dir", folder.toString(), "capture.diskMin", "0")));
        final Capture capture = Capture.of(settings, new Counters());
        final CaptureWriter writer = new CaptureWriter(capture, settings, NodeKind.MATCH, 1, () -> 1L, System.err);
        final QueueJournal journal = new QueueJournal(capture.createRing(), QUEUE,
            teams(1, 1, "{'name':'r','type':'batchDistance','batchAttribute':'n','maxDistance':10}", "").bytes());
        journal.received(seat(1));
        arrive(journal, 1, 0, INSTANCE_ID);
        arrive(journal, 2, 50, 0);
        journal.left(2, RefusalCode.TICKET_CANCELLED, 0);
        journal.received(seat(0));
        arrive(journal, 2, 50, 0);
        writer.doWork();
        writer.onClose();

        final CapturedQueues captured = new CapturedQueues(2);
        captured.read(folder);

        expect("instance 12 has a free seat, but one rule prevents t_1 [user 2] v t_2 [user 1],   r: n differs by 50",
            captured.explanations.get(0));
        expect("0 s, too few players: 1 of 2", captured.explanations.get(1));
    }

    private static BackfillSeatDecoder seat(final int players)
    {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
        new BackfillSeatEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()).instanceId(INSTANCE_ID)
            .queue(QUEUE).userId(1).players((short)players).seatsFree((short)1).ruleTeam((short)1)
            .isFormer(BooleanType.FALSE).region("").putAttributes(new byte[0], 0, 0);
        return new BackfillSeatDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
    }

    private static void arrive(final QueueJournal journal, final long userId, final int n, final long instanceId)
    {
        final Member member = new Member();
        member.userId = userId;
        journal.beginArrival(member, 0, 0).instanceId(instanceId);
        journal.arrived(new PlayerAttributes().number("n", n).encode());
    }
}
