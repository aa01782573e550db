/** The commands that run a server, a node, the admin API or a host agent. Each runs on the console's main thread. */
package io.muster.console.process;
