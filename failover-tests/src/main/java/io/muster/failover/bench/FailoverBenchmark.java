package io.muster.failover.bench;

import io.muster.failover.bench.cluster.MusterCluster;
import io.muster.failover.bench.cluster.RawAeronCluster;
import io.muster.operations.progress.ProgressLine;

/** Measures the failover of Muster and of raw Aeron Cluster, and checks the result against its targets. */
final class FailoverBenchmark
{
    private final FailoverSettings settings;
    private final ProgressLine progress = new ProgressLine();

    FailoverBenchmark(final FailoverSettings settings)
    {
        this.settings = settings;
    }

    FailoverReport run()
    {
        final FailoverRounds raw;
        progress.begin("raw Aeron Cluster: starting three members ...");
        try (RawAeronCluster cluster = new RawAeronCluster(settings.masters()))
        {
            raw = new FailoverRounds(cluster, progress);
            raw.run(settings.rounds());
        }
        final FailoverRounds muster;
        progress.begin("Muster: starting seven nodes ...");
        try (MusterCluster cluster = new MusterCluster(settings.masters()))
        {
            muster = new FailoverRounds(cluster, progress);
            muster.run(settings.rounds());
        }
        final WitnessOverhead witnessed = settings.seconds() == 0 ? null : new WitnessOverhead(true, progress);
        final WitnessOverhead unwitnessed = settings.seconds() == 0 ? null : new WitnessOverhead(false, progress);
        measure(witnessed, unwitnessed);

        final FullLoad fullLoad = settings.minutes() == 0 ? null :
            new FullLoad(settings.masters(), settings.minutes(), progress);
        if (fullLoad != null)
        {
            fullLoad.run();
        }

        progress.clear();
        return new FailoverReport(raw, muster, witnessed, unwitnessed, fullLoad);
    }

    /** Alternates between the two, so that a machine that becomes slower or faster affects both. */
    private void measure(final WitnessOverhead witnessed, final WitnessOverhead unwitnessed)
    {
        if (witnessed == null)
        {
            return;
        }
        for (int i = 1; i <= settings.runs(); i++)
        {
            witnessed.measure(settings.seconds());
            unwitnessed.measure(settings.seconds());
        }
    }
}
