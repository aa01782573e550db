/** The rules of guilds that all processes must compute alike. The classes have no state, so any thread may use them. */
package io.muster.codecs.guild;
