package io.muster.suite;

import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The tests of the shared cluster, in one process. They often wait, so the other process runs the simulation meanwhile.
 * Classes start in reverse alphabetical order, and the name of this package makes this suite the first.
 */
@Suite
@SelectPackages("io.muster.failover.shared")
class SharedClusterTest
{
}
