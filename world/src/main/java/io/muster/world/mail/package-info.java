/** Mail to players: the settings, the texts, and the threads that send by SMTP. Any thread may hand in a mail. */
package io.muster.world.mail;
