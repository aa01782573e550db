/**
 * Accounts: logins, credentials, bans and deletion. The agent's thread decodes a request and never blocks. The request
 * then passes through bounded pools of threads for the database, for passwords and for each external service, and its
 * reply leaves through the outbox. Nothing is cached by account, and every request may be repeated on any node. No
 * password, secret or token is stored, printed or put into an exception.
 */
package io.muster.world.account;
