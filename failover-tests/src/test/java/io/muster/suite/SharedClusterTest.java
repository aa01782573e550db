package io.muster.suite;

import io.muster.failover.shared.SdksTest;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

import java.io.IOException;

/**
 * The tests of the shared cluster, in one process. They often wait, so the other process runs the simulation meanwhile.
 * Classes start in reverse alphabetical order, and the name of this package makes this suite the first.
 */
@Suite
@SelectPackages("io.muster.failover.shared")
final class SharedClusterTest
{
    private SharedClusterTest()
    {
    }

    @BeforeSuite
    static void startBuilds() throws IOException
    {
        SdksTest.startBuilds();
    }
}
