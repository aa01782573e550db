package io.muster.console.load.run;

/** An event that all charts mark, such as a kill, an election or an operation. */
public record RunMark(long epochMs, String text)
{
}
