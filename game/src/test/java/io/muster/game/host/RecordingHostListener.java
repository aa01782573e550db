package io.muster.game.host;

import io.muster.game.report.HostListener;

import java.util.ArrayList;
import java.util.List;

/** Records the reports to an operator. */
final class RecordingHostListener implements HostListener
{
    final List<Throwable> failures = new ArrayList<>();
    final List<String> workers = new ArrayList<>();

    @Override
    public void onError(final Throwable failure)
    {
        failures.add(failure);
    }

    @Override
    public void onWorkerStuck(final int worker, final long instanceId)
    {
        workers.add("stuck in " + instanceId);
    }

    @Override
    public void onWorkerReturned(final int worker)
    {
        workers.add("returned");
    }

    @Override
    public void onInstancesAbandoned(final int worker, final int instances)
    {
        workers.add("abandoned " + instances);
    }
}
