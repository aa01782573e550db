package io.muster.benchmarks.directory;

import io.muster.benchmarks.directory.engine.EngineKind;

import java.nio.file.Path;
import java.util.Set;

/**
 * The settings of {@code muster bench directory}.
 *
 * @param users        in each engine.
 * @param engines      to be measured.
 * @param isTenMillion true if muster is also measured with ten million users.
 * @param plot         the file of the plot, or null.
 */
record DirectorySettings(int users, Set<EngineKind> engines, boolean isTenMillion, Path plot)
{
}
