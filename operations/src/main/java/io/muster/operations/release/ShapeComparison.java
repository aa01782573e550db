package io.muster.operations.release;

import io.muster.operations.release.ReleaseFinding.Harm;
import io.muster.operations.release.ValueShape.ShapePart;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** Finds the values of one shape that a reader with another shape loses or refuses. It follows {@code JsonValues}. */
final class ShapeComparison
{
    /** The changes of a type that keep each value. */
    private static final Set<String> WIDENINGS = Set.of("int long", "int double", "float double", "enum String");
    /** The widenings after which an earlier reader still reads each former value. */
    private static final Set<String> LONGER_NUMBERS = Set.of("int long", "float double");

    private final List<ReleaseFinding> findings = new ArrayList<>();
    private final ValueRoute route;
    private Predicate<String> isConverted;
    private boolean mayOmitFields;
    private boolean hidesConstants;
    private boolean checksLimits;
    private boolean hadLimits = true;

    /** The way of a value from its writer to its reader. */
    enum ValueRoute
    {
        DOCUMENT(Harm.DATA, "documents with such a value cannot be used",
            "raise the version of @Saved and convert the value in upgrade"),
        TIMER(Harm.DATA, "timers that wait with such a value fail", "add a second record with a method of its own"),
        /** From an earlier client to the version. */
        ARGUMENTS(Harm.CLIENTS, "such calls of earlier clients get ARGUMENTS_INVALID", "add a second method"),
        /** From the version to an earlier client. */
        RESULT(Harm.CLIENTS, "earlier clients cannot read the value", "add a second field or method");

        private final Harm harm;
        private final String effect;
        private final String alternative;

        ValueRoute(final Harm harm, final String effect, final String alternative)
        {
            this.harm = harm;
            this.effect = effect;
            this.alternative = alternative;
        }
    }

    ShapeComparison(final ValueRoute route)
    {
        this.route = route;
        checksLimits = route == ValueRoute.ARGUMENTS;
    }

    /**
     * Returns the comparison of two records of a collection.
     *
     * @param isMentioned tests if the steps of the reader name a field or a constant.
     * @param isBack      true for an older reader. The fields that it lacks stay in the document for a later version.
     */
    static ShapeComparison ofDocuments(
        final Declared writer, final Declared reader, final Predicate<String> isMentioned, final boolean isBack)
    {
        final ShapeComparison comparison = new ShapeComparison(ValueRoute.DOCUMENT);
        comparison.isConverted = reader.version() > writer.version() ? isMentioned : null;
        comparison.mayOmitFields = isBack;
        comparison.checksLimits = !reader.hasOldRules() && comparison.isConverted == null;
        comparison.hidesConstants = !reader.hasOldRules();
        comparison.hadLimits = !writer.hasOldRules();
        return comparison;
    }

    List<ReleaseFinding> run(final String path, final ValueShape written, final ValueShape read)
    {
        compare(path, written, read);
        return findings;
    }

    private void compare(final String path, final ValueShape written, final ValueShape read)
    {
        final boolean isResult = route == ValueRoute.RESULT;
        if (read.type().equals("void"))
        {
            return;
        }
        if (written.mayLack() && !read.mayLack() && route != ValueRoute.DOCUMENT)
        {
            add(path, isResult ? "it becomes an Optional" : "it is no Optional any more", "Keep the type");
        }
        if (!typeOf(written).equals(typeOf(read)))
        {
            if (isResult && LONGER_NUMBERS.contains(read.type() + " " + written.type()))
            {
                findings.add(new ReleaseFinding(Harm.NOTE, path, "the type changes from " + read.type() + " to " +
                    written.type() + ", so earlier clients read only the values that fit the former type",
                    "Release the clients before a value grows beyond it"));
            }
            else if (isConverted == null && !WIDENINGS.contains(written.type() + " " + read.type()))
            {
                add(path, "the type changes from " + typeOf(isResult ? read : written) + " to " +
                    typeOf(isResult ? written : read), "Keep the type");
            }
        }
        else if (written.element() != null)
        {
            Optional.ofNullable(written.key()).ifPresent((key) ->
            {
                compare(path, key, read.key());
                findMerged(path, key, read.key());
            });
            compare(path + "[]", written.element(), read.element());
        }
        else if (written.type().equals(ValueShape.ENUM))
        {
            written.parts().forEach((constant) -> compareConstant(path, constant, read));
        }
        else if (written.type().equals(read.type()) && isResult)
        {
            read.parts().forEach((field) -> compareResult(path + "." + field.name(), written, field));
        }
        else if (written.type().equals(read.type()))
        {
            compareFields(path, written, read);
            findMerged(path, written, read);
        }
    }

    private static String typeOf(final ValueShape shape)
    {
        return shape.type().equals(ValueShape.RECURSION) ? ValueShape.RECORD : shape.type();
    }

    /** Two fields, or two keys of a map, cannot become one by an annotation, since each has a value. */
    private void findMerged(final String path, final ValueShape written, final ValueShape read)
    {
        for (final ShapePart target : route == ValueRoute.RESULT ? List.<ShapePart>of() : read.parts())
        {
            final List<String> sources =
                written.parts().stream().map(ShapePart::name).filter(target.names()::contains).toList();
            if (sources.size() > 1 && isConverted == null)
            {
                add(path, "@Formerly gives the values of " + String.join(" and ", sources) + " one place",
                    "Keep them apart");
            }
        }
    }

    private void compareConstant(final String path, final ShapePart constant, final ValueShape read)
    {
        final String name = constant.name();
        final boolean isRelated = constant.names().stream().anyMatch((it) -> read.part(it) != null);
        if (route != ValueRoute.RESULT)
        {
            if (route == ValueRoute.ARGUMENTS ? read.part(name) == null : !isRelated && !isConverted(constant))
            {
                findings.add(new ReleaseFinding(route.harm, path, "the constant " + name + " is missing, so " +
                    (hidesConstants ? "such values are hidden, and cannot be replaced" : route.effect),
                    "Keep it, or put " + formerly(name) + " on the constant that replaces it, or " +
                    route.alternative));
            }
        }
        else if (read.parts().stream().noneMatch((it) -> it.name().equals(name)))
        {
            findings.add(new ReleaseFinding(isRelated ? Harm.CLIENTS : Harm.NOTE, path,
                "earlier clients do not know the constant " + name, isRelated ?
                "Keep its former name, or release the clients and then pass --force" :
                "Release the clients before players get it"));
        }
    }

    private void compareResult(final String path, final ValueShape written, final ShapePart field)
    {
        final ShapePart source = written.part(field.name());
        if (source == null)
        {
            addMissing(path, field.name(), route.effect, "");
        }
        else
        {
            compare(path, source.shape(), field.shape());
        }
    }

    private void compareFields(final String path, final ValueShape written, final ValueShape read)
    {
        final Function<ShapePart, String> keyOf =
            route == ValueRoute.ARGUMENTS ? ShapePart::name : ShapePart::storedName;
        final List<ShapePart> added = new ArrayList<>(read.parts());
        written.parts().forEach((field) -> added.remove(read.part(keyOf.apply(field))));
        for (final ShapePart field : written.parts())
        {
            final String key = keyOf.apply(field);
            final ShapePart target = read.part(key);
            if (target != null)
            {
                compare(path + "." + key, field.shape(), target.shape());
                compareLimits(path + "." + key, field, target);
            }
            else if (route != ValueRoute.DOCUMENT)
            {
                addMissing(path + "." + key, key,
                    route == ValueRoute.TIMER ? "timers that wait lose the value or fail" : route.effect, "");
            }
            else if (!isConverted(field) && !(mayOmitFields && added.isEmpty()))
            {
                addMissing(path + "." + key, key, "its stored values are no longer read",
                    ", or raise the version of @Saved and remove the field in upgrade");
            }
            else if (mayOmitFields && path.endsWith("[]") && read.part("id") == null)
            {
                findings.add(new ReleaseFinding(Harm.NOTE, path + "." + key, "the items have no id, so an item loses" +
                    " this field if the code renames it, or saves a changed copy before it removes the item",
                    "Check that the code does neither"));
            }
        }
        if (route == ValueRoute.ARGUMENTS || route == ValueRoute.TIMER && !read.hasDefaults())
        {
            added.stream().filter((it) -> !it.shape().mayLack()).forEach((it) -> findings.add(new ReleaseFinding(
                route.harm, path + "." + it.name(), route == ValueRoute.TIMER ? "it is new, so timers that wait" +
                " lack it" : "it is new, so all calls of earlier clients get ARGUMENTS_INVALID",
                "Make it an Optional, or " + route.alternative)));
        }
    }

    private boolean isConverted(final ShapePart part)
    {
        return isConverted != null && part.names().stream().anyMatch(isConverted);
    }

    private void compareLimits(final String path, final ShapePart written, final ShapePart read)
    {
        if (isTighter(written.min(), read.min(), 1) || isTighter(written.max(), read.max(), -1))
        {
            add(path, "@Range narrows it to " + read.min() + " to " + read.max(), "Keep the wider range");
        }
        if (isTighter(written.sizeMax(), read.sizeMax(), -1))
        {
            add(path, "@Max lowers its size to " + read.sizeMax(), "Keep the higher limit");
        }
        else if (isTighter(written.textMax(), read.textMax(), -1))
        {
            add(path, "@Max lowers its texts to " + read.textMax() + " bytes", "Keep the higher limit");
        }
    }

    /** @param sign 1 for a lower limit, and -1 for an upper limit. */
    private boolean isTighter(final Integer written, final Integer read, final int sign)
    {
        return checksLimits && read != null && (written == null || !hadLimits || sign * read.compareTo(written) > 0);
    }

    private void add(final String path, final String change, final String remedy)
    {
        findings.add(new ReleaseFinding(
            route.harm, path, change + ", so " + route.effect, remedy + ", or " + route.alternative));
    }

    private void addMissing(final String path, final String name, final String effect, final String alternative)
    {
        findings.add(new ReleaseFinding(route.harm, path, "it is missing, so " + effect,
            "Keep it, or put " + formerly(name) + " on its new name" + alternative));
    }

    static String formerly(final String name)
    {
        return "@Formerly(\"" + name + "\")";
    }
}
