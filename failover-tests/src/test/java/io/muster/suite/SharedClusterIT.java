package io.muster.suite;

import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The tests of the shared cluster that take too long for the test command. The cluster ends with this suite.
 * {@code AuditTest} changes it for good, and is the last class in reverse alphabetical order.
 */
@Suite(failIfNoTests = false)
@Tag("operators")
@IncludeTags("operators")
@SelectPackages("io.muster.failover.shared")
@ConfigurationParameter(
    key = ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME, value = "io.muster.suite.SharedClusterTest$SdksLast")
final class SharedClusterIT
{
}
