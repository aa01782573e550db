/**
 * Tests of the source itself. Each check is a function from a {@link io.muster.build.SourceTree} to the violations,
 * each with its remedy. The tests expect none in the repository, and {@code SourceCheckTest} expects exactly the one
 * that
 * it adds to a small repository.
 */
package io.muster.build;
