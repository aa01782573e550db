/**
 * Tickets, their players and the values of their attributes. One thread owns them. They are reused, so that a ticket
 * allocates nothing.
 */
package io.muster.match.ticket;
