package io.muster.operations.release;

import io.muster.game.service.Hook;
import io.muster.game.typed.wire.GameShape;
import io.muster.operations.release.Declared.Sort;
import io.muster.operations.release.ReleaseFinding.Harm;
import io.muster.operations.release.ShapeComparison.ValueRoute;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Names each change between two versions that loses data or breaks a client. */
public final class ReleaseCheck
{
    private static final String FIX_FORWARD = "Deploy a corrected version instead";

    private final Set<ReleaseFinding> findings = new LinkedHashSet<>();
    private final VersionShapes before;
    private final VersionShapes next;
    private final ShapeHistory history;
    private final Transition transition;

    /** The way from one version to the next. */
    public enum Transition
    {
        RELEASE,
        /** Games of both versions write documents, and the services stay those of the current version. */
        TRIAL,
        /** A rollback, or the deployment of a former version. */
        BACK,
        /** The master ends a trial by itself too, so that is never refused. */
        END_OF_TRIAL
    }

    /** @param before the version that is replaced or withdrawn. */
    public ReleaseCheck(
        final VersionShapes before, final VersionShapes next, final ShapeHistory history, final Transition transition)
    {
        this.before = before;
        this.next = next;
        this.history = history;
        this.transition = transition;
        if (transition == Transition.END_OF_TRIAL)
        {
            before.all(Sort.DOCUMENT).forEach((it) -> findings.addAll(unread(it, next, true)));
            return;
        }
        compareStored();
        before.declared.stream().filter((it) -> !it.outlivesVersion()).forEach(this::compareOffered);
        next.all(Sort.DOCUMENT).filter((it) -> next.listed.containsKey(it.name())).forEach(this::compareListed);
        compareWelcome();
        compareRules();
        before.games.forEach(this::compareGame);
        if (transition != Transition.BACK)
        {
            findReusedNames();
            next.all(Sort.DOCUMENT).forEach(this::findReusedVersion);
        }
        if (transition == Transition.TRIAL)
        {
            next.declared.forEach(this::compareDuringTrial);
        }
    }

    public void add(final ReleaseFinding finding)
    {
        findings.add(finding);
    }

    /** Returns the findings, the gravest first. Nobody can annotate a former version, so it has another remedy. */
    public List<ReleaseFinding> findings()
    {
        final boolean isBack = transition == Transition.BACK || transition == Transition.END_OF_TRIAL;
        return findings.stream().map((it) -> !isBack || it.harm() == Harm.NOTE || it.subject().startsWith("config/") ?
            it : new ReleaseFinding(it.harm(), it.subject(),
            it.cause().replace("earlier clients", "newer clients"), FIX_FORWARD))
            .distinct().sorted(Comparator.comparing(ReleaseFinding::harm)).toList();
    }

    public boolean isRefused()
    {
        return findings.stream().anyMatch(this::refuses);
    }

    /** True if a finding refuses the change. Going back always takes the newest methods from their clients. */
    public boolean refuses(final ReleaseFinding finding)
    {
        final Harm harm = finding.harm();
        return switch (transition)
        {
            case RELEASE, TRIAL -> harm == Harm.DATA || harm == Harm.CLIENTS;
            case BACK -> harm == Harm.DATA;
            case END_OF_TRIAL -> false;
        };
    }

    /**
     * Any version may have written what the store has now. A loss that the replaced version has too was named when it
     * began, and would otherwise refuse every later release.
     */
    private void compareStored()
    {
        final List<Declared> writers = Stream.concat(
            before.declared.stream().filter(Declared::outlivesVersion), history.shapes.stream()).distinct().toList();
        for (final Declared writer : writers)
        {
            final List<ReleaseFinding> known = unread(writer, before, false);
            unread(writer, next, transition == Transition.BACK).stream().filter((it) -> !known.contains(it))
                .forEach(findings::add);
        }
    }

    /** Returns what a version cannot read of a document or a timer. */
    private List<ReleaseFinding> unread(final Declared writer, final VersionShapes version, final boolean isBack)
    {
        return version.find(writer.sort(), writer.name()).stream()
            .map((reader) -> writer.sort() == Sort.DOCUMENT ? unread(writer, reader, version, isBack) :
                new ShapeComparison(ValueRoute.TIMER).run(writer.label(), writer.value(), reader.value()))
            .min(Comparator.comparingInt(List::size))
            .orElseGet(() -> isBack && writer.sort() == Sort.DOCUMENT && !hasOwnCollection(version) ? List.of() :
            List.of(missing(writer, writer.name())));
    }

    /** True if only one of the two versions has some collection, so that the other version may have moved it. */
    private boolean hasOwnCollection(final VersionShapes version)
    {
        return version.all(Sort.DOCUMENT)
            .anyMatch((it) -> (version == next ? before : next).find(Sort.DOCUMENT, it.name()).isEmpty());
    }

    private static List<ReleaseFinding> unread(
        final Declared writer, final Declared reader, final VersionShapes version, final boolean isBack)
    {
        final List<ReleaseFinding> found =
            ShapeComparison.ofDocuments(writer, reader, (name) -> version.mentions(reader, name), isBack)
            .run(writer.label(), writer.value(), reader.value());
        if (reader.version() < writer.version())
        {
            final String saved = "documents that were saved with version " + writer.version() + " of @Saved";
            final String remedy = "Keep version " + writer.version() + " and its step";
            found.add(new ReleaseFinding(Harm.DATA, writer.label(), saved +
                " are unreadable for a lower version, unless the step only adds fields", remedy));
            reader.value().parts().stream()
                .filter((it) -> writer.hasOldRules() && writer.value().part(it.storedName()) == null)
                .forEach((it) -> found.add(new ReleaseFinding(Harm.DATA, writer.label() + "." + it.storedName(),
                saved + " lack the field, so they are unreadable", remedy)));
        }
        return found;
    }

    private static ReleaseFinding missing(final Declared gone, final String name)
    {
        final boolean isCheck = gone.sort() == Sort.HOOK && name.matches("TICKET|NAME|CHAT");
        final String effect = switch (gone.sort())
        {
            case DOCUMENT -> "the stored documents are no longer read";
            case TIMER -> "timers that wait do not fire";
            case HOOK -> isCheck ? "everything passes unchecked" : "it runs neither for new nor for waiting events";
            case JOB -> "it no longer runs";
            case NOTICE, CONFIG -> "earlier clients no longer get it";
            case PLAYER_METHOD, BACKEND_METHOD -> "calls of earlier clients get METHOD_UNKNOWN";
        };
        final String remedy = switch (gone.sort())
        {
            case DOCUMENT -> "Keep the collection with @Saved(\"" + name + "\"), or put @Formerly on a renamed record";
            case HOOK -> "Keep its method";
            case TIMER, NOTICE -> "Keep it, or put " + ShapeComparison.formerly(name) + " on the renamed record";
            default -> "Keep it, or put @Formerly on what is renamed";
        };
        return new ReleaseFinding(
            gone.outlivesVersion() || gone.sort() == Sort.HOOK && !isCheck ? Harm.DATA : Harm.CLIENTS,
            gone.sort().noun + " " + name, "it is missing, so " + effect, remedy);
    }

    private void compareOffered(final Declared was)
    {
        final List<String> lost = was.names().stream().filter((it) -> next.find(was.sort(), it).isEmpty()).toList();
        (lost.contains(was.name()) ? List.of(was.name()) : lost).forEach((name) -> add(missing(was, name)));
        for (final Declared now : next.find(was.sort(), was.name()))
        {
            if (was.sort() != now.sort())
            {
                add(now.sort() == Sort.BACKEND_METHOD ? new ReleaseFinding(Harm.CLIENTS, was.label(),
                    "it is closed to players, so calls of earlier clients get METHOD_FORBIDDEN",
                    "Keep it open until no client calls it") : new ReleaseFinding(Harm.NOTE, was.label(),
                    "it was for the backend, and now every player may call it", "Check that this is intended"));
            }
            findings.addAll(brokenClients(was, now));
        }
    }

    private static List<ReleaseFinding> brokenClients(final Declared client, final Declared server)
    {
        if (client.result() == null)
        {
            return client.value() == null ? List.of() :
                new ShapeComparison(ValueRoute.RESULT).run(client.label(), server.value(), client.value());
        }
        final List<ReleaseFinding> found = new ShapeComparison(ValueRoute.ARGUMENTS)
            .run(client.label() + ", arguments", client.value(), server.value());
        found.addAll(
            new ShapeComparison(ValueRoute.RESULT).run(client.label() + ", result", server.result(), client.result()));
        return found;
    }

    /** The index has the stored values of the owners that were saved with a listed record. It runs no game's code. */
    private void compareListed(final Declared now)
    {
        final String remedy = "If shared owners have such documents, send each a record whose method saves it again";
        final List<Declared> earlier = before.find(Sort.DOCUMENT, now.name());
        if (!earlier.isEmpty() && !before.listed.containsKey(now.name()))
        {
            add(new ReleaseFinding(Harm.NOTE, now.label(),
                "it gets its first @Listed, so a search misses the owners that have saved it until now", remedy));
        }
        else if (earlier.stream().anyMatch((was) -> was.version() < now.version()))
        {
            next.listed.get(now.name()).stream().map(now.value()::part)
                .filter((field) -> field.names().stream().anyMatch((it) -> next.hasLiteral(now, it)))
                .forEach((field) -> add(new ReleaseFinding(Harm.NOTE, now.label() + "." + field.storedName(),
                "upgrade names this @Listed field, but a search selects and orders by its stored value", remedy)));
        }
    }

    private void compareWelcome()
    {
        final String hook = Hook.ACCOUNT_CREATED.name();
        if (before.codeChecksum != 0 && before.find(Sort.HOOK, hook).isEmpty() && !next.find(Sort.HOOK, hook).isEmpty())
        {
            add(new ReleaseFinding(before.declared.isEmpty() ? Harm.NOTE : Harm.DATA, "hook " + hook,
                "it is new, so it runs for the existing accounts too, and its saves replace their documents",
                "Make sure that it loads each document, and keeps what the account has"));
        }
    }

    private void compareRules()
    {
        if (next.isOld && !before.isOld && before.codeChecksum != 0)
        {
            add(new ReleaseFinding(Harm.NOTE, "the version",
                "an earlier release has compiled it, so it does not check the limits of saved values", FIX_FORWARD));
        }
        if (before.isOld && !next.isOld && Stream.concat(before.all(Sort.PLAYER_METHOD).map(Declared::result),
            before.all(Sort.NOTICE).map(Declared::value)).anyMatch((it) -> it.contains("long")))
        {
            add(new ReleaseFinding(Harm.NOTE, "the version", "a long beyond 2^53 now reaches players as a text, " +
                "which earlier clients do not expect", "Generate the clients again"));
        }
    }

    private void compareGame(final String game, final String types)
    {
        Optional.ofNullable(next.games.get(game)).map((it) -> GameShape.parse(types).mismatch(GameShape.parse(it)))
            .ifPresent((cause) -> add(new ReleaseFinding(Harm.OUTDATED, "game " + game,
            cause + ", so earlier clients get the event outdated", "Release new clients, or only add to the types")));
    }

    /** The fields below a reused name are no findings of their own. */
    private void findReusedNames()
    {
        final Set<String> present = before.documentPaths();
        final List<String> reused = next.all(Sort.DOCUMENT)
            .filter((now) -> before.find(Sort.DOCUMENT, now.name()).stream()
            .noneMatch((was) -> was.version() < now.version()))
            .flatMap((it) -> it.value().paths(it.label()))
            .filter((path) -> history.removedPaths.contains(path) && !present.contains(path)).toList();
        reused.stream().filter((path) -> reused.stream().noneMatch((outer) -> path.startsWith(outer + ".")))
            .forEach((path) -> add(new ReleaseFinding(Harm.DATA, path, "an earlier release has removed this name, so " +
            "the values from before that release come back", "Choose another name, unless you want those values")));
    }

    /** The corrected release of a withdrawn version usually has the same step, so equal fields are only a note. */
    private void findReusedVersion(final Declared now)
    {
        final int present = before.find(Sort.DOCUMENT, now.name()).stream().mapToInt(Declared::version).max()
            .orElse(now.version());
        if (present >= now.version() || history.codeChecksums.contains(next.codeChecksum))
        {
            return;
        }
        final List<String> paths = now.value().paths("").sorted().toList();
        history.shapes.stream().filter((it) -> it.label().equals(now.label()) && it.version() == now.version())
            .forEach((other) -> add(new ReleaseFinding(
            other.value().paths("").sorted().toList().equals(paths) ? Harm.NOTE : Harm.DATA, now.label(),
            "another release has used version " + now.version() + " of @Saved, so its documents skip this step",
            "Keep the step of that release, and put any change into version " + (now.version() + 1))));
    }

    private void compareDuringTrial(final Declared tried)
    {
        final String remedy = "Release this change without a trial";
        if (tried.sort() == Sort.DOCUMENT)
        {
            unread(tried, before, true).forEach((it) -> add(new ReleaseFinding(it.harm(), it.subject(),
                "the current version must read what the trial saves, but there " + it.cause(), remedy)));
        }
        else if (tried.sort() == Sort.PLAYER_METHOD && before.find(tried.sort(), tried.name()).stream()
            .noneMatch((it) -> it.sort() == tried.sort() && brokenClients(tried, it).isEmpty()))
        {
            add(new ReleaseFinding(Harm.NOTE, tried.label(),
                "a trial runs the services of the current version, which do not fit the trial's clients", remedy));
        }
    }
}
