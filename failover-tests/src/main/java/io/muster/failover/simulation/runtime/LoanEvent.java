package io.muster.failover.simulation.runtime;

/** The counted events of loans of sockets. Only the offers include loans that no worker has used. */
public enum LoanEvent
{
    OFFERED("sockets offered to workers"),
    USED("loans that workers have used"),
    GIVEN_BACK("loans ended by a worker"),
    TAKEN_BACK("loans ended by a gateway"),
    WITH_STANDBY("loans of instances with a standby");

    private final String description;

    LoanEvent(final String description)
    {
        this.description = description;
    }

    public String description()
    {
        return description;
    }
}
