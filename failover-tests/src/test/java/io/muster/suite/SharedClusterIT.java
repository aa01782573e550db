package io.muster.suite;

import org.junit.jupiter.api.Tag;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/** The tests of the shared cluster that take too long for the test command. The cluster ends with this suite. */
@Suite(failIfNoTests = false)
@Tag("operators")
@IncludeTags("operators")
@SelectPackages("io.muster.failover.shared")
final class SharedClusterIT
{
}
