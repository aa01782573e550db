/** A bad network on purpose, for authors of games. Each handler belongs to the event loop of its channel. */
package io.muster.session.lag;
