package io.muster.node.log;

import org.junit.jupiter.api.Test;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

import static org.junit.jupiter.api.Assertions.assertEquals;

class EventStreamTest
{
    @Test
    void shouldJoinPartsToLinesOfLimitedLength()
    {
        final List<String> events = new ArrayList<>();
        final PrintStream stream = new EventStream(events::add);
        final String longest = "x".repeat(EventStream.LINE_BYTES_MAX);

        stream.print("Zoë ");
        stream.println(7);
        stream.print(longest + "y");
        stream.println("a\nb");

        assertEquals(List.of("Zoë 7", longest, "ya\nb"), events);
    }
}
