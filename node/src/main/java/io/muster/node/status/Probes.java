package io.muster.node.status;

/**
 * The probes of a process. Each one returns null, or a sentence without a full stop that names the problem. The
 * threads of the status page call them.
 */
public interface Probes
{
    /** Returns null once the process has started, and from then on. */
    String startProblem();

    /**
     * Returns null while all threads run. Otherwise only a restart helps. The result does not depend on leaders, disks
     * or other processes.
     */
    String threadProblem();

    /** Returns null while the process can be given work. */
    String readinessProblem();

    /** Returns null while the process can stop without harm to players. */
    String stopProblem();
}
