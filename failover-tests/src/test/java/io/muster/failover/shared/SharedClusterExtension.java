package io.muster.failover.shared;

import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Starts the shared cluster for the first test that needs it. JUnit closes the cluster after the last test. */
final class SharedClusterExtension implements ParameterResolver, AfterEachCallback
{
    @Override
    public boolean supportsParameter(final ParameterContext parameter, final ExtensionContext context)
    {
        return parameter.getParameter().getType() == SharedCluster.class;
    }

    @Override
    public SharedCluster resolveParameter(final ParameterContext parameter, final ExtensionContext context)
    {
        return store(context).getOrComputeIfAbsent(SharedCluster.class);
    }

    /** A test that fails may leave the cluster in any state. So the next test gets a new cluster. */
    @Override
    public void afterEach(final ExtensionContext context)
    {
        final SharedCluster cluster = resolveParameter(null, context);
        boolean isWhole = false;
        try
        {
            if (context.getExecutionException().isEmpty())
            {
                cluster.tidy();
                isWhole = true;
            }
        }
        finally
        {
            if (!isWhole)
            {
                store(context).remove(SharedCluster.class);
                System.err.println("The files of " + context.getDisplayName() + " are in " + cluster.stop());
            }
        }
    }

    private static ExtensionContext.Store store(final ExtensionContext context)
    {
        return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
    }
}
