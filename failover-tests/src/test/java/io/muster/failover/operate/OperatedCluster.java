package io.muster.failover.operate;

import io.muster.build.FirstStart;
import io.muster.failover.fault.game.SampleCopies;
import io.muster.failover.shared.PuppetJar;
import io.muster.node.disk.FileTrees;
import io.muster.operations.local.PortBlock;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A cluster of {@code up} that the tests of one class share, in any order. Each test gets a cluster whose nodes are all
 * ready, and must leave it so. After a failure the next test gets a new cluster, and the files of the old one are kept.
 */
final class OperatedCluster implements BeforeEachCallback, AfterEachCallback, AfterAllCallback
{
    private boolean hasPuppet;
    private PortBlock ports;
    private Operator operator;

    /** Adds a game without a snapshot, and copies of the samples. */
    OperatedCluster withPuppet()
    {
        hasPuppet = true;
        return this;
    }

    /** Returns the operator of the cluster of the present test. */
    Operator operator()
    {
        return operator;
    }

    @Override
    public void beforeEach(final ExtensionContext context) throws IOException
    {
        if (operator == null)
        {
            ports = PortBlock.claim();
            operator = new Operator(Files.createTempDirectory("muster-operated-"));
            final Path[] games = !hasPuppet ? new Path[0] :
                new Path[]{PuppetJar.writeTo(operator.folder()), SampleCopies.writeTo(operator.folder())};
            FirstStart.run(() -> operator.up(ports, Operator.PATIENT, games));
        }
    }

    @Override
    public void afterEach(final ExtensionContext context)
    {
        boolean isWhole = false;
        try
        {
            if (context.getExecutionException().isEmpty())
            {
                operator.awaitReady();
                isWhole = true;
            }
        }
        finally
        {
            if (!isWhole && operator != null)
            {
                System.err.println("The files of " + context.getDisplayName() + " are in " + operator.folder());
                stop();
            }
        }
    }

    @Override
    public void afterAll(final ExtensionContext context)
    {
        if (operator != null)
        {
            final Path folder = operator.folder();
            stop();
            FileTrees.delete(folder);
        }
    }

    private void stop()
    {
        try
        {
            operator.downIfUp();
        }
        finally
        {
            operator = null;
            ports.close();
        }
    }
}
