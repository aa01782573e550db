/**
 * Sends the alerts of a server to its operator, by webhook or mail. The thread `alerts` owns the state. Nothing here
 * decides what an alert is: the list is that of the web console.
 */
package io.muster.server.alert;
