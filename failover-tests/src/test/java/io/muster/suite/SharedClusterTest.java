package io.muster.suite;

import io.muster.failover.shared.SdksTest;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.platform.suite.api.BeforeSuite;
import org.junit.platform.suite.api.ConfigurationParameter;
import org.junit.platform.suite.api.ExcludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

import java.util.Comparator;

/**
 * The tests of the shared cluster, in one process. They often wait, so the other process runs the simulation meanwhile.
 * Classes start in reverse alphabetical order, and the name of this package makes this suite the first.
 */
@Suite
@ExcludeTags("operators")
@SelectPackages("io.muster.failover.shared")
@ConfigurationParameter(
    key = ClassOrderer.DEFAULT_ORDER_PROPERTY_NAME, value = "io.muster.suite.SharedClusterTest$SdksLast")
final class SharedClusterTest
{
    static final class SdksLast implements ClassOrderer
    {
        @Override
        public void orderClasses(final ClassOrdererContext context)
        {
            context.getClassDescriptors().sort(Comparator
                .comparing((final ClassDescriptor it) -> it.getTestClass() == SdksTest.class)
                .thenComparing((it) -> it.getTestClass().getName(), Comparator.reverseOrder()));
        }
    }

    private SharedClusterTest()
    {
    }

    @BeforeSuite
    static void startBuilds()
    {
        SdksTest.startBuilds();
    }
}
