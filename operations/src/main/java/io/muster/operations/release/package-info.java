/**
 * The shapes of the documents, timers, notices and methods of versions, and the check that compares them.
 * <pre>
 *   bundle ──► BundleClasses ──► VersionShapes ──► ReleaseCheck ──► ReleaseFinding
 *   store ───► ShapeHistory ──────────────────────────┘
 * </pre>
 * No code of a game runs here. Each check has objects of its own, which the calling thread owns.
 */
package io.muster.operations.release;
