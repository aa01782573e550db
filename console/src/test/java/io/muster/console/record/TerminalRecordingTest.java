package io.muster.console.record;

import org.junit.jupiter.api.Test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

class TerminalRecordingTest
{
    private final TerminalRecording recording = new TerminalRecording();

    @Test
    void shouldShowTheLastScreenWhereNothingIsAnimated()
    {
        recording.print("starting\rdone    \nnext <line>\n", 500);

        final String svg = recording.svg();

        assertFalse(svg.contains("starting"), svg);
        assertTrue(svg.contains(">done<"), svg);
        assertTrue(svg.contains(">next &lt;line&gt;<"), svg);
    }

    @Test
    void shouldShowAnOverwrittenLineForItsTimeOnlyAndShortenPauses()
    {
        recording.print("1 s", 5_000);
        recording.print("\r2 s", 5_500);

        final String svg = recording.svg();

        assertTrue(svg.contains("visibility=\"hidden\">1 s<set attributeName=\"visibility\" to=\"visible\"" +
            " begin=\"t.begin+1.00s\" dur=\"0.50s\"/>"), svg);
        assertTrue(svg.contains(">2 s<set attributeName=\"visibility\" to=\"hidden\"" +
            " begin=\"t.begin+0.00s\" dur=\"1.50s\"/>"), svg);
    }

    @Test
    void shouldBeAsHighAsItsLines()
    {
        recording.print("a\nb\nc", 0);

        assertEquals(3, recording.svg().lines().filter((line) -> line.startsWith("<text")).count());
        assertTrue(recording.svg().contains("viewBox=\"0 0 40 86\""), recording.svg());
    }
}
