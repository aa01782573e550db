/**
 * SQLite and PostgreSQL, as the store and the accounts use them: connections, transactions, migrations, and the meaning
 * of errors. Calls block, so only the threads of a feature make them, and never the agent's thread.
 */
package io.muster.world.sql;
