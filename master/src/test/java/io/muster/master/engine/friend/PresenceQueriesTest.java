package io.muster.master.engine.friend;

import io.muster.codecs.BooleanType;
import io.muster.codecs.ClusterSetting;
import io.muster.codecs.FindPresencesEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.PresenceState;
import io.muster.codecs.PresencesFoundDecoder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

import static org.junit.jupiter.api.Assertions.assertEquals;

class PresenceQueriesTest
{
    private static final int ACCOUNTS = 150;

    private final TestLog log = new TestLog(TestLog.SETTINGS.with(ClusterSetting.USERS_MAX, 300)
        .with(ClusterSetting.OUTBOX_BYTES_MAX, 1 << 20).with(ClusterSetting.LEASE_MS, 60_000));
    private final List<Long> changes = new ArrayList<>();

    private long changesPosition;
    private int changesSkipped;
    private BooleanType hasGap;

    @Test
    void shouldPageThroughTheChangesOfOneTickAfterTheGraceTime()
    {
        log.raiseFeatureLevel(5);
        final TestNode session = TestNode.session(log, 1).up();
        final List<Long> ids = LongStream.rangeClosed(1, ACCOUNTS).boxed().toList();
        ids.forEach((id) -> session.send((it) -> it.enterAccount(id, id, 0, "account-" + id)));
        assertEquals(PresenceState.ONLINE, query(log.engine(), 1));
        assertEquals(BooleanType.TRUE, hasGap);

        session.restart();
        assertEquals(PresenceState.ONLINE, query(log.engine(), 1));
        assertEquals(List.of(), changes);

        log.advance(11_000);
        assertEquals(PresenceState.OFFLINE, query(log.engine(), 1));
        assertEquals(ids.subList(0, 100), changes);
        query(log.engine(), 1);
        assertEquals(ids, changes);
        assertEquals(BooleanType.FALSE, hasGap);

        log.advance(100);
        query(log.addRestoredReplica(), 1);
        assertEquals(BooleanType.TRUE, hasGap);
    }

    private PresenceState query(final Engine replica, final long accountId)
    {
        final UnsafeBuffer query = new UnsafeBuffer(new byte[128]);
        final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
        final FindPresencesEncoder find = new FindPresencesEncoder()
            .wrapAndApplyHeader(query, 0, new MessageHeaderEncoder())
            .changesPosition(changesPosition).changesSkipped(changesSkipped);
        find.accountsCount(1).next().accountId(accountId);
        replica.query(query, 0, find.limit(), log.position(), result);

        final PresencesFoundDecoder found =
            new PresencesFoundDecoder().wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        changesPosition = found.changesPosition();
        changesSkipped = found.changesSkipped();
        hasGap = found.hasGap();
        found.changes().forEach((change) -> changes.add(change.accountId()));
        return found.presences().next().state();
    }
}
