package io.muster.failover.history.check;

import io.muster.codecs.RefusalCode;
import io.muster.failover.history.ScriptedHistory;
import io.muster.failover.history.record.OpenInstance;
import io.muster.failover.history.record.Operation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

/** A legal history passes, and each violation added to it is reported. */
class PositionReplayTest
{
    private final ScriptedHistory history = new ScriptedHistory();

    @BeforeEach
    void live()
    {
        history.enter(1, "ann");
        history.enter(2, "bob");
        history.enter(3, "cyd");
        history.enter(4, "dee");
        history.create(1, 50);
        history.join(2, 50, 1);
        history.join(3, 50, 2);
    }

    private void shouldBeLegal()
    {
        assertEquals(List.of(), PositionReplay.violations(history.operations()));
    }

    private void shouldReport(final String sentence)
    {
        final List<String> violations = PositionReplay.violations(history.operations());
        assertTrue(violations.stream().anyMatch((it) -> it.contains(sentence)), () -> sentence + " in " + violations);
    }

    @Test
    void shouldPassALegalHistory()
    {
        history.joinRefused(4, 50, RefusalCode.INSTANCE_FULL);
        history.joinRefused(1, 50, RefusalCode.ALREADY_SEATED);
        history.readUser(2, 50, 1);
        history.leave(2, 50);
        history.join(4, 50, 1);
        history.kick(1, 50);
        history.readInstances(new OpenInstance(50, 2, 3));
        history.logOut(3, 50);
        history.leave(4, 50);
        history.joinRefused(2, 50, RefusalCode.INSTANCE_ENDED);
        history.enterTaken(9, "dee");
        history.enter(9, "cyd");
        shouldBeLegal();
    }

    @Test
    void shouldPassAnInstanceThatWasFullOfReservations()
    {
        history.leave(3, 50);
        final Operation declined = history.joinRefused(4, 50, RefusalCode.SEAT_DECLINED);
        final Operation full = history.joinRefused(3, 50, RefusalCode.INSTANCE_FULL);
        shouldReport("there is a free seat");

        declined.complete(RefusalCode.SEAT_DECLINED, full.position + 96, full.returnedNs + 10);
        shouldBeLegal();
    }

    @Test
    void shouldPassARemovalAndALogoutInOneDatagram()
    {
        final Operation gone = history.logOut(2, 50);
        final Operation kick = history.kick(2, 50);
        shouldReport("the user has a seat in 0");

        gone.complete(RefusalCode.NONE, kick.position, kick.returnedNs);
        gone.afterPosition = kick.position - 300;
        kick.afterPosition = gone.afterPosition;
        shouldBeLegal();
    }

    @Test
    void shouldReportAnInstanceWithTooManyUsers()
    {
        history.join(4, 50, 3);
        shouldReport("there is no such seat");
    }

    @Test
    void shouldReportTwoUsersInOneSeat()
    {
        history.join(4, 50, 1);
        shouldReport("user 2 has the seat");
    }

    @Test
    void shouldReportAUserInTwoInstances()
    {
        history.create(2, 51);
        shouldReport("the user has a seat in 50");
    }

    @Test
    void shouldReportANameWithTwoOwners()
    {
        history.enter(9, "bob");
        shouldReport("the name belongs to");
    }

    @Test
    void shouldReportARefusedNameThatIsFree()
    {
        history.logOut(2, 50);
        history.enterTaken(9, "bob");
        shouldReport("no user has the name");
    }

    @Test
    void shouldReportARefusedSeatThatIsFree()
    {
        history.leave(2, 50);
        history.joinRefused(4, 50, RefusalCode.INSTANCE_FULL);
        shouldReport("there is a free seat");
    }

    @Test
    void shouldReportAnAcknowledgedSeatThatIsLost()
    {
        history.operations().removeIf((it) -> it.user == 2 && it.instance == 50);
        history.leave(2, 50);
        shouldReport("the user has a seat in 0");
    }

    @Test
    void shouldReportALeaveThatWasAppliedTwice()
    {
        history.leave(2, 50);
        history.leave(2, 50);
        shouldReport("the user has a seat in 0");
    }

    @Test
    void shouldReportAnInstanceThatEndsWithUsersInIt()
    {
        history.joinRefused(4, 50, RefusalCode.INSTANCE_ENDED);
        shouldReport("it has not ended");
    }

    @Test
    void shouldReportAReadOfAWrongState()
    {
        history.readUser(2, 50, 2);
        shouldReport("the user is in 50, seat 1");
    }

    @Test
    void shouldReportAReplicaThatOmitsAnInstance()
    {
        history.leave(2, 50);
        history.readInstances();
        shouldReport("50 is missing");
    }

    @Test
    void shouldReportAReplicaThatCountsSeatsWrongly()
    {
        history.leave(2, 50);
        history.readInstances(new OpenInstance(50, 1, 3));
        shouldReport("50 has 2 of 3 seats");
    }

    @Test
    void shouldReportAnEventThatWasSentTwice()
    {
        history.leave(2, 50).eventSeq = 1;
        shouldReport("the user's last event was 1");
    }

    @Test
    void shouldReportPositionsThatContradictTheClocks()
    {
        final Operation early = history.leave(2, 50);
        final Operation late = history.join(4, 50, 1);
        final long position = early.position;
        early.position = late.position;
        late.position = position;
        shouldReport("began after this one had ended");
    }

    @Test
    void shouldAcceptAnOperationWithoutAReplyAppliedOrNot()
    {
        history.leave(2, 50);
        history.unanswered();
        history.readInstances(new OpenInstance(50, 2, 3));
        history.joinRefused(4, 50, RefusalCode.INSTANCE_FULL);
        history.join(4, 50, 1);
        shouldBeLegal();
    }
}
