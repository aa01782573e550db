package io.muster.replay.prompt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.muster.operations.find.Records;
import io.muster.replay.log.EntrySearch;
import io.muster.replay.state.ReplayedMaster;
import io.muster.replay.text.SignificantEntries;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves the replay through the log: in steps, back, to a position, or to the next entry that matches. */
final class LogNavigator
{
    /** Finds the record that is watched. */
    @FunctionalInterface
    interface RecordLookup
    {
        Optional<ObjectNode> find(Records records);
    }

    private final Map<String, RecordLookup> watches = new LinkedHashMap<>();
    private final Map<String, Optional<ObjectNode>> lastSeen = new LinkedHashMap<>();
    private final List<EntryExpression> breaks = new ArrayList<>();
    private final ReplayedMaster master;
    private final ReplayStep step;
    private final ReplayPrinter printer;

    LogNavigator(final ReplayedMaster master, final ReplayPrinter printer)
    {
        this.master = master;
        this.printer = printer;
        step = new ReplayStep(master, printer.isJson());
    }

    /** Applies entries and prints those that match, until there were {@code count}; null matches all but idle ones. */
    void step(final long count, final EntryExpression like)
    {
        for (long shown = 0; shown < count;)
        {
            if (!step.step())
            {
                end();
                return;
            }
            if (like == null ? step.isSignificant() : like.matches(step))
            {
                printer.printStep(step);
                shown++;
            }
            checkWatched();
        }
    }

    /** Goes back by a number of entries, ticks and heartbeats not counted. */
    void back(final long count)
    {
        seek(EntrySearch.before(
            master.files(), master.firstPosition(), master.position(), count, new SignificantEntries()));
    }

    /** Goes to a position. */
    void seek(final long position)
    {
        try
        {
            master.seek(position);
        }
        finally
        {
            step.reset();
        }
        if (master.position() < position && (master.corruption() != null || master.tornWrite() != null))
        {
            printer.println(ending());
        }
        checkWatched();
        printer.printPosition(master);
    }

    /** Continues after the master was moved to another position and back. */
    void reset()
    {
        step.reset();
    }

    /** Applies entries until one matches or is at a breakpoint, and prints it. */
    void until(final EntryExpression like)
    {
        while (step.step())
        {
            checkWatched();
            final boolean isBreak = breaks.stream().anyMatch((it) -> it.matches(step));
            if (isBreak || like != null && like.matches(step))
            {
                printer.printStep(step);
                printer.printPosition(master);
                return;
            }
        }
        end();
    }

    private void end()
    {
        printer.println(ending());
        printer.printPosition(master);
    }

    private String ending()
    {
        final String cause = master.corruption() == null ? master.tornWrite() : master.corruption();
        return cause == null ? "the log ends here" : "the log ends here: " + cause;
    }

    /** Adds a condition at which {@link #until} stops. */
    void addBreakpoint(final EntryExpression expression)
    {
        breaks.add(expression);
        printer.println("breakpoints: " + breaks);
    }

    /** Removes all breakpoints and watches. */
    void clear()
    {
        breaks.clear();
        watches.clear();
        lastSeen.clear();
    }

    /** Prints changes of a record from now on. */
    void watch(final String name, final RecordLookup lookup)
    {
        watches.put(name, lookup);
        final Optional<ObjectNode> now = lookup.find(records());
        lastSeen.put(name, now);
        printer.println("watching " + name + ": " + text(now));
    }

    private void checkWatched()
    {
        if (watches.isEmpty())
        {
            return;
        }
        final Records records = records();
        watches.forEach((name, lookup) ->
        {
            final Optional<ObjectNode> now = lookup.find(records).map(LogNavigator::withoutAge);
            final Optional<ObjectNode> before = lastSeen.put(name, now).map(LogNavigator::withoutAge);
            if (!now.equals(before))
            {
                printer.println("position " + master.position() + ": " + name + " is now " + text(now));
            }
        });
    }

    /** Removes the fields that change with every tick. */
    private static ObjectNode withoutAge(final ObjectNode record)
    {
        return record.remove(List.of("ageMs", "awayMs"));
    }

    private static String text(final Optional<ObjectNode> record)
    {
        return record.map(Object::toString).orElse("does not exist");
    }

    private Records records()
    {
        return master.records();
    }
}
