package io.muster.bots.phase;

/** The parts of a run with a fault. The inputs of players are measured in each of them. */
public enum FaultPhase
{
    /** Players start, recover or finish; their inputs are not compared. */
    UNDEFINED,
    /** The fault has not been injected yet. */
    BEFORE,
    /** The fault is present, or nodes have recovered from one that players may notice. */
    DURING
}
