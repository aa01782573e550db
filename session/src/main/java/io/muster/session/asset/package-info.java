/** Tells players when to read their balances again. Owned by the session agent's thread. It never sees a balance. */
package io.muster.session.asset;
