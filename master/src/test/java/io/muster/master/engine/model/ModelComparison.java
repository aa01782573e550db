package io.muster.master.engine.model;

import io.muster.codecs.FindUserEncoder;
import io.muster.codecs.MessageHeaderDecoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.UserFoundDecoder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import org.agrona.concurrent.UnsafeBuffer;

import java.util.Comparator;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

/** Compares the engine's state, read by queries, with the model's. */
final class ModelComparison
{
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;

    private final UnsafeBuffer query = new UnsafeBuffer(new byte[128]);
    private final UnsafeBuffer result = new UnsafeBuffer(new byte[Engine.RESULT_BYTES_MAX]);
    private final TestLog log;
    private final PlainModel model;

    ModelComparison(final TestLog log, final PlainModel model)
    {
        this.log = log;
        this.model = model;
    }

    void compare()
    {
        assertEquals(model.users.size(), log.engine().users());
        assertEquals(model.users.values().stream().filter((user) -> user.session == null).count(),
            log.engine().usersDetached());
        assertEquals(model.instances.size(), log.engine().instances());
        assertEquals(openInModel("arena"), openInEngine("arena"));
        assertEquals(openInModel("chess2"), openInEngine("chess2"));
        model.users.values().forEach(this::compare);
    }

    private List<String> openInModel(final String game)
    {
        return model.instances.values().stream()
            .filter((it) -> it.isRunning && it.game.equals(game) && it.freeSeat() >= 0)
            .sorted(Comparator.comparingLong((it) -> it.id))
            .map((it) -> it.id + " seats-taken=" + it.usersCount() + " seats-max=" + it.users.length)
            .toList();
    }

    private List<String> openInEngine(final String game)
    {
        return QueryResult.of(log.engine(), FindRecordsBuilder.open(game), log.position()).rows;
    }

    private void compare(final PlainUser user)
    {
        final FindUserEncoder find = new FindUserEncoder();
        find.wrapAndApplyHeader(query, 0, new MessageHeaderEncoder()).userId(user.id);
        log.engine().query(query, 0, HEADER_BYTES + find.encodedLength(), log.position(), result);
        final UserFoundDecoder found = new UserFoundDecoder();
        found.wrapAndApplyHeader(result, 0, new MessageHeaderDecoder());
        assertEquals(user.requestSeq, found.requestSeq());
        assertEquals(user.eventSeq, found.eventSeq());
        assertEquals(user.isSeated() ? user.instance.id : 0, found.instanceId());
    }
}
