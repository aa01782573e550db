/** The tests of the one real cluster that {@code ./mvnw verify} starts. A feature adds one test here. */
package io.muster.failover.shared;
