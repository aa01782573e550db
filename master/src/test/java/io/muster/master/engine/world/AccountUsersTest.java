package io.muster.master.engine.world;

import io.muster.codecs.BooleanType;
import io.muster.codecs.Capability;
import io.muster.codecs.CommandBatchEncoder;
import io.muster.codecs.MessageHeaderEncoder;
import io.muster.codecs.RefusalCode;
import io.muster.codecs.RenameUserEncoder;
import io.muster.codecs.RevokeAccountEncoder;
import io.muster.codecs.UserEnterEncoder;
import io.muster.master.engine.BatchBuilder;
import io.muster.master.engine.Engine;
import io.muster.master.engine.TestLog;
import io.muster.master.engine.TestNode;
import io.muster.master.engine.directory.AllocationMeter;
import io.muster.master.engine.findrecords.FindRecordsBuilder;
import io.muster.master.engine.findrecords.QueryResult;
import io.muster.master.engine.log.LogClock;
import io.muster.master.engine.settings.FeatureLevel;
import io.muster.master.engine.table.Tables;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

class AccountUsersTest
{
    private static final long ANN = (1L << 53) - 1;
    private static final int HEADER_BYTES = MessageHeaderEncoder.ENCODED_LENGTH;
    /** The offset of the fields of the first command in a batch. */
    private static final int FIRST_BLOCK = 2 * HEADER_BYTES + CommandBatchEncoder.BLOCK_LENGTH +
        CommandBatchEncoder.CommandsEncoder.HEADER_SIZE + CommandBatchEncoder.CommandsEncoder.messageHeaderLength();

    private final TestLog log = TestLog.atLevel(FeatureLevel.WORLD);
    private final TestNode world = TestNode.world(log, 3).up();
    private final TestNode game = TestNode.game(log, 2, 3, "arena").up();
    private final TestNode session = TestNode.session(log, 1).up();

    @Test
    void shouldMoveTheOneUserOfAnAccountToItsSecondLogin()
    {
        session.exchange((it) -> it.enterAccount(11, ANN, 4, "ann"));
        log.addRestoredReplica();

        final List<String> events = session.exchange((it) -> it.enterAccount(12, ANN, 4, "ann"));

        assertEquals("UserMoved 11 user 1", events.get(0));
        assertTrue(events.get(1).endsWith("resumed TRUE account " + ANN + " epoch 4 rating 0"), events::toString);
        assertTrue(session.exchange((it) -> it.resume(12, 1, 0)).get(0).contains("account " + ANN + " epoch 4"));
        assertEquals(List.of("ann"), QueryResult.of(
            log.engine(), new FindRecordsBuilder("users").equal("account", ANN).columns("name"), 0).rows);
    }

    @Test
    void shouldTakeTheNameFromAVisitorAndNeverGiveItBack()
    {
        session.exchange((it) -> it.enter(11, 901, "ANN", "ann".hashCode()).enter(12, 902, "ann"));

        final List<String> events = session.exchange((it) -> it.enterAccount(13, ANN, 7, "ann"));

        assertEquals(List.of("UserRefused 11 NAME_TAKEN", "UserRefused 12 NAME_TAKEN"), events.subList(0, 2));
        assertEquals(1, log.engine().users());
        assertEquals(List.of("UserRefused 14 NAME_TAKEN", "UserRefused 15 NAME_TAKEN"),
            session.exchange((it) -> it.enter(14, 7, "ann").enter(15, 0, "Ann", "ann".hashCode())));
    }

    @Test
    void shouldLogOutARevokedAccountAndRefuseItsLoginThatWasUnderWay()
    {
        session.exchange((it) -> it.enterAccount(11, ANN, 0, "ann"));
        world.receive();

        assertEquals(List.of("AccountRevoked 5"), world.exchange((it) -> it.revoke(5, ANN, 1)));
        log.addRestoredReplica();

        assertEquals(List.of("UserRefused 11 ACCOUNT_BANNED", "UserRefused 12 ACCOUNT_BANNED"),
            session.exchange((it) -> it.enterAccount(12, ANN, 0, "ann")));
        assertEquals(0, log.engine().users());
    }

    @Test
    void shouldTellAClosedAccountOfItsDeletionAndNotTakeItForDeleted()
    {
        final TestLog latest = TestLog.atLevel(Capability.ONE_BEHAVIOUR.level());
        final TestNode accounts = TestNode.world(latest, 3).up();
        final TestNode gateway = TestNode.session(latest, 1).up();
        gateway.exchange((it) -> it.enterAccount(11, ANN, 0, "ann"));

        accounts.send((it) -> it.add((buffer, at) -> new RevokeAccountEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).accountId(ANN).keyEpoch(1)
            .code(RefusalCode.ACCOUNT_LOGGED_OUT).banUntilMs(0).isClosed(BooleanType.TRUE).encodedLength()));

        assertEquals(List.of("UserRefused 11 OWNER_DELETED", "UserRefused 12 ACCOUNT_LOGGED_OUT"),
            gateway.exchange((it) -> it.enterAccount(12, ANN, 0, "ann")));
    }

    @Test
    void shouldRenameAUserAndTakeTheNameFromAnotherAccountOnlyFinally()
    {
        final TestLog fair = TestLog.atLevel(Capability.ORDERED_LOGINS.level());
        final TestNode accounts = TestNode.world(fair, 3).up();
        final TestNode gateway = TestNode.session(fair, 1).up();
        gateway.exchange((it) -> it.enterAccount(11, ANN, 0, "ann").enterAccount(12, 7, 0, "bob").enter(13, 9, "eve"));

        assertEquals(List.of("ann", "bob", "eve"), namesAfter(fair, accounts, "bob", BooleanType.FALSE));
        assertEquals(List.of("eve", "bob"), namesAfter(fair, accounts, "eve", BooleanType.FALSE));
        fair.addRestoredReplica();
        gateway.send((it) -> it.enter(14, 9, "ann", "ann".hashCode()).enter(15, 9, "EVE", "eve".hashCode()));
        assertEquals(List.of("bob", "ann"), namesAfter(fair, accounts, "bob", BooleanType.TRUE));
    }

    private static List<String> namesAfter(
        final TestLog log, final TestNode world, final String name, final BooleanType isFinal)
    {
        world.send((it) -> it.add((buffer, at) -> new RenameUserEncoder()
            .wrapAndApplyHeader(buffer, at, new MessageHeaderEncoder()).accountId(ANN).nameKeyHigh(name.hashCode())
            .nameKeyLow(name.hashCode()).isFinal(isFinal).name(name).encodedLength()));
        return QueryResult.of(log.engine(), new FindRecordsBuilder("users").columns("name"), 0).rows;
    }

    @Test
    void shouldKeepALoginThatFollowedTheRevocation()
    {
        session.exchange((it) -> it.enterAccount(11, ANN, 1, "ann"));
        world.send((it) -> it.revoke(5, ANN, 1).revoke(5, ANN, 1));

        assertEquals(List.of(), session.receive());
        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldEndTheKeysOfEarlierLoginsIfALoginOvertakesTheRevocation()
    {
        session.exchange((it) -> it.enterAccount(11, ANN, 0, "ann"));

        final List<String> events = session.exchange((it) -> it.enterAccount(12, ANN, 1, "ann"));
        world.send((it) -> it.revoke(5, ANN, 1));

        assertEquals(List.of("UserRefused 13 USER_UNKNOWN"), session.exchange((it) -> it.resume(13, 1, 0)));
        assertEquals("UserRefused 11 ACCOUNT_LOGGED_OUT", events.get(0));
        assertTrue(events.get(1).endsWith("resumed FALSE account " + ANN + " epoch 1 rating 0"), events::toString);
        assertEquals(1, log.engine().users());
    }

    @Test
    void shouldForgetRevocationsAfterTheirTimeAndBeyondTheLimit()
    {
        final LogClock clock = new LogClock(Integer.MAX_VALUE);
        final Revocations revocations = new Revocations(new Tables(TestLog.SETTINGS.values()), clock);
        for (int account = 1; account <= Revocations.RECORDS_MAX; account++)
        {
            revocations.add(account, 1, RefusalCode.ACCOUNT_LOGGED_OUT);
        }
        clock.advance(Revocations.KEPT_MS - 1);
        revocations.add(3, 2, RefusalCode.ACCOUNT_BANNED);
        revocations.removeExpired();
        assertEquals(RefusalCode.NONE, revocations.refusalOf(1, 0));
        assertEquals(RefusalCode.ACCOUNT_LOGGED_OUT, revocations.refusalOf(2, 0));

        clock.advance(Revocations.KEPT_MS);
        revocations.removeExpired();

        assertEquals(RefusalCode.NONE, revocations.refusalOf(2, 0));
        assertEquals(RefusalCode.ACCOUNT_BANNED, revocations.refusalOf(3, 1));
    }

    @Test
    void shouldGiveEachSeatOfAnAccountAHigherFenceAndPassOnTheReasonOfItsHost()
    {
        final long fence = log.timestampMs() * 1_024;
        session.exchange((it) -> it.enter(11, 901, "bob").enterAccount(12, ANN, 0, "ann"));
        game.receive();
        session.exchange((it) -> it.create(1, 1, "arena", 0).join(2, 1, 1));
        assertEquals(List.of("StartInstance 1 arena 4", "OfferSeat 1 user 1 seat 0 bob",
            "OfferSeat 1 user 2 seat 1 ann account " + ANN + " fence " + fence), game.receive());

        game.exchange((it) -> it.declined(1, 2, RefusalCode.SAVE_PENDING));
        log.addRestoredReplica();

        assertEquals("Refused 2 request 1 event 1 SAVE_PENDING", session.exchange((it) -> it.join(2, 2, 1)).get(0));
        assertEquals(List.of("OfferSeat 1 user 2 seat 1 ann account " + ANN + " fence " + (fence + 1)), game.receive());
    }

    @Test
    void shouldAllocateNothing()
    {
        final Engine engine = log.engine();
        final BatchBuilder logins = new BatchBuilder();
        final BatchBuilder revocations = new BatchBuilder();
        final UnsafeBuffer login =
            logins.start(1, 1, 0, 0).enterAccount(11, ANN, 0, "ann").create(1, 1, "go", 0).buffer();
        final UnsafeBuffer revoke = revocations.start(3, 1, 0, 0).revoke(5, ANN, 1).offerStore(10, 20, 30, 0).buffer();
        final CommandBatchEncoder batch = new CommandBatchEncoder();
        final int[] rounds = { 0 };

        AllocationMeter.expectNone(() ->
        {
            for (int i = 0; i < 1_000; i++, rounds[0]++)
            {
                login.putInt(FIRST_BLOCK + UserEnterEncoder.keyEpochEncodingOffset(), rounds[0]);
                revoke.putInt(FIRST_BLOCK + RevokeAccountEncoder.keyEpochEncodingOffset(), rounds[0] + 1);
                batch.wrap(login, HEADER_BYTES).firstCommandSeq(2 + 2L * rounds[0]).ackedEventSeq(rounds[0] * 3L);
                batch.wrap(revoke, HEADER_BYTES).firstCommandSeq(2 + 2L * rounds[0]).ackedEventSeq(rounds[0]);
                engine.apply(log.timestampMs(), 1, login, 0, logins.length());
                engine.apply(log.timestampMs(), 1, revoke, 0, revocations.length());
            }
        });

        assertEquals(rounds[0], engine.refusals(RefusalCode.ACCOUNT_BANNED));
    }
}
