package io.muster.bots;

/** The counts of a ledger, or of several. */
final class LedgerCounts
{
    /** Logins, requests and logouts that the servers acknowledged. */
    long commandsAcknowledged;

    /** Acknowledged commands whose effect was lost. */
    long commandsAcknowledgedLost;

    /** Events that arrived twice, or after a later one. */
    long eventsDuplicated;

    /** Events that never arrived. */
    long eventsMissed;

    /** Inputs sent, without repetitions. */
    long inputsSent;

    /** Acknowledged inputs that are missing in the state of the game. */
    long inputsLost;

    /** Inputs that the game applied more often than they were sent. */
    long inputsDuplicated;

    /** Comparisons of acknowledged commands with the state of the master. */
    long checks;

    /** Errors that no correct server causes. */
    long problems;

    /** Scripts of bots that have thrown, or have not ended. */
    long scriptsFailed;

    void add(final LedgerCounts other)
    {
        commandsAcknowledged += other.commandsAcknowledged;
        commandsAcknowledgedLost += other.commandsAcknowledgedLost;
        eventsDuplicated += other.eventsDuplicated;
        eventsMissed += other.eventsMissed;
        inputsSent += other.inputsSent;
        inputsLost += other.inputsLost;
        inputsDuplicated += other.inputsDuplicated;
        checks += other.checks;
        problems += other.problems;
        scriptsFailed += other.scriptsFailed;
    }
}
