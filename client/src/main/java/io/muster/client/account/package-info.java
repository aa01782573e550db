/**
 * Accounts: credentials, the login, and the calls that change an account. Applications start at {@link
 * io.muster.client.account.PlayerAccount}. The thread that polls the client calls everything.
 */
package io.muster.client.account;
