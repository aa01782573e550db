package io.muster.server.alert;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The message that an alert has begun or ended. Its texts may quote a game or another service.
 *
 * @param server the public address of the sender.
 * @param alert  as in {@code /v1/monitor}.
 */
record Notification(String server, JsonNode alert, boolean hasEnded)
{
    /** Both parts fit into the 2,000 characters of Discord, even if each character needs an escape. */
    private static final int TITLE_LENGTH_MAX = 250;
    private static final int BODY_LENGTH_MAX = 700;

    /** Returns one line. */
    String title()
    {
        return lineOf((hasEnded ? "Resolved" : isCritical() ? "Critical alert" : "Alert") + " on " + server + ": " +
            alert.path("text").asText(), TITLE_LENGTH_MAX);
    }

    /** Returns one line with the name of the runbook, the cause and the advice. */
    String body()
    {
        return lineOf(name() + (hasEnded ? " has ended." : ": " + alert.path("advice").asText()), BODY_LENGTH_MAX);
    }

    String name()
    {
        return alert.path("name").asText();
    }

    boolean isCritical()
    {
        return alert.path("isCritical").asBoolean();
    }

    private static String lineOf(final String text, final int lengthMax)
    {
        final String line = text.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]+", " ");
        return line.length() <= lengthMax ? line :
            line.substring(0, lengthMax - (Character.isLowSurrogate(line.charAt(lengthMax)) ? 1 : 0)) + "...";
    }
}
