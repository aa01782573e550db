/**
 * The settings of one process. They are read once at the start from a file and the command line, checked, and printed
 * with their descriptions. The main thread owns them; they never change afterwards.
 */
package io.muster.node.settings;
