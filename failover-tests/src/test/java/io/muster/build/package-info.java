/**
 * Checks of the compiled classes of all modules. Each check is a function from a {@link io.muster.build.SourceTree} to
 * the violations, each with its remedy. The tests expect none in the repository, and {@code SourceCheckTest} expects
 * the violation that it adds to a small repository. Checks that need only text are in the module {@code checks}.
 */
package io.muster.build;
