/**
 * Files that survive a power cut, and the detection of open files that were deleted.
 * <p>
 * Any thread that may block can call this package, so no agent does. Each file has one writer at a time.
 */
package io.muster.node.disk;
