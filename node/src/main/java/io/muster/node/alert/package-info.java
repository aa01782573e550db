/**
 * The names of all alerts, and the alerts and facts that a node reports about itself. Any thread may report them, and
 * the threads of the status page read them. Nothing here sends a notification.
 */
package io.muster.node.alert;
