package io.muster.failover.upgrade;

import io.muster.codecs.TicketEndedEncoder;
import io.muster.failover.simulation.Simulation;
import io.muster.failover.simulation.SimulationFocus;
import io.muster.replay.build.BuildLoader;

import java.io.IOException;

/** Runs on the classes of a release, and so lets that release's simulation check this build as its next release. */
final class ReleasedSimulation
{
    static final int STEPS = 1_500;
    /** The seed 7 finalizes an upgrade, after which the builds must differ. */
    static final int SEEDS = 3;

    private ReleasedSimulation()
    {
    }

    /** @param args the class path of this build's engine and codecs. */
    public static void main(final String[] args) throws IOException
    {
        try (BuildLoader build = BuildLoader.of(args[0]))
        {
            for (long seed = 1; seed <= SEEDS; seed++)
            {
                for (final SimulationFocus focus : SimulationFocus.values())
                {
                    final NextReleaseAgrees check = new NextReleaseAgrees(build);
                    System.out.print(
                        "schema " + new TicketEndedEncoder().sbeSchemaVersion() + ", " + focus + " " + seed + ": ");
                    Simulation.of(focus, seed, STEPS, check).run();
                    System.out.println(check.entries() + " equal digests");
                }
            }
        }
    }
}
