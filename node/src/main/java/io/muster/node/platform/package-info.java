/**
 * The differences of Linux, macOS and Windows: modes of files, scripts, and the end of a process. Any thread may use
 * these classes. Other packages only read files of Linux, such as those of {@code /proc}, and work without them.
 */
package io.muster.node.platform;
