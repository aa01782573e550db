/** The benchmark of calls of services, and its players. All classes belong to the thread of the command. */
package io.muster.benchmarks.calls;
