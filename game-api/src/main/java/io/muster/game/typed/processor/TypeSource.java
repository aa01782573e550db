package io.muster.game.typed.processor;

import io.muster.game.Config;
import io.muster.game.GameType;
import io.muster.game.Saved;
import io.muster.game.runner.SavedDocuments;
import io.muster.game.typed.Input;
import io.muster.game.typed.Rules;
import io.muster.game.typed.TypedEvent;
import io.muster.game.typed.TypedGame;
import io.muster.game.typed.wire.Shape;

import java.lang.annotation.Annotation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.element.VariableElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Checks one game with {@link Rules}, and generates the source of its game type. */
final class TypeSource
{
    /** The slots of an input or an event, which must fit into one message. */
    private static final int MESSAGE_SLOTS_MAX = 600;
    private static final int MESSAGES_MAX = 200;
    private static final Map<String, String> LISTS = new TreeMap<>(Map.of(
        "attributes", "io.muster.game.Attribute", "collections", "io.muster.game.DocumentCollection",
        "configs", "Class<?>", "saved", "Class<?>", "savedReadOnly", "Class<?>", "readOnlyCollections", "String",
        "leaderboards", "io.muster.game.Leaderboard", "tags", "String", "tradableAssets", "String"));

    final String packageName;
    final String simpleName;
    final Codecs codecs;

    private final StringBuilder inputCalls = new StringBuilder();
    private final StringBuilder eventWrites = new StringBuilder();
    private final ProcessingEnvironment environment;
    private final TypeElement game;
    private final List<TypeElement> inPackage;
    private final Rules rules;
    private final TypeMirror state;
    private final CodecSource source;
    private String shape;

    /** @throws Mistake if the class is no typed game. */
    TypeSource(final ProcessingEnvironment environment, final TypeElement game, final List<TypeElement> inPackage)
    {
        this.environment = environment;
        this.game = game;
        this.inPackage = inPackage;
        packageName = environment.getElementUtils().getPackageOf(game).getQualifiedName().toString();
        simpleName = game.getSimpleName() + "Type";
        rules = game.getAnnotation(Rules.class);
        final DeclaredType parent = game.getSuperclass() instanceof DeclaredType type ? type : null;
        Mistake.unless(parent != null && parent.asElement().toString().equals(TypedGame.class.getName()) &&
            !parent.getTypeArguments().isEmpty(), game, "a class with @Rules extends TypedGame<ItsState>");
        state = parent.getTypeArguments().get(0);
        source = new CodecSource(rules.rewindTicks() > 0);
        codecs = new Codecs(environment, game, state, source);
    }

    /** @throws Mistake at the first error of the author. */
    String generate()
    {
        checkGame();
        final Site site = new Site(game, Site.Use.STATE, false);
        final Codec codec = codecs.of(state, site);
        Mistake.unless(codec.isFilled() && codec.shape().kind() == Shape.ValueKind.RECORD &&
            ObjectCodecs.isCreatable((TypeElement)((DeclaredType)state).asElement()), game, "the state must be a" +
            " static class with a constructor without parameters, not a record, since the game changes its fields");
        shape = source.withTypes(
            "record 3 state - " + codec.text() + " inputs - " + inputs() + " events - " + events());
        GameLimits.check(game, shape);
        final String read = !source.isRead(site) ? "throw new IllegalStateException(\"a snapshot has objects\");" :
            codecs.references.around("Codecs.r" + codec.number() + "(state, s, 0);", 2);
        return (packageName.isEmpty() ? "" : "package " + packageName + ";\n\n") + String.format(Locale.ROOT, """
            import io.muster.game.typed.Fields;
            import io.muster.game.typed.LargeFields;
            import io.muster.game.typed.wire.Slots;

            /** The game type of {@link %2$s}. Generated; do not edit. */
            @SuppressWarnings("all")
            public final class %1$s extends io.muster.game.typed.TypedGameType<%2$s, %3$s>
            {
                public %1$s() { super("%4$s", %5$d); }

            %6$s
                @Override protected %2$s newRules() { return new %2$s(); }
                @Override protected %3$s newState() { return new %3$s(); }
                @Override protected void writeState(%3$s state, int[] s) { %7$s }
                @Override protected void readState(%3$s state, int[] s) { %11$s }

                @Override
                protected void callInput(%2$s game, int number, int seat, int[] s)
                {
            %8$s    }

                @Override
                protected int writeEvent(io.muster.game.typed.TypedEvent event, int[] s)
                {
            %9$s        return -1;
                }

                private static final class Codecs
                {
            %10$s    }
            }
            """, simpleName, game, state, shape, rules.rewindTicks(), settings(),
            codecs.references.around("Codecs.w" + codec.number() + "(state, s, 0);", 1), inputCalls, eventWrites,
            source.methods.toString().indent(4), read);
    }

    /** A node of 0.5 would show everything for UNDECIDED. */
    private Rules.Spectators spectatorsSee()
    {
        return rules.spectatorsSee() == Rules.Spectators.UNDECIDED ? Rules.Spectators.NONE : rules.spectatorsSee();
    }

    private void checkGame()
    {
        Mistake.unless(rules.format() == 0 || rules.format() == 2, game, "remove format = " + rules.format() +
            ", generate the types of the clients again, and release the clients; see the upgrade notes");
        Mistake.unless(ObjectCodecs.isCreatable(game), game, "the game needs a constructor without parameters");
        codecs.requireVisible(game, game);
        Mistake.unless(rules.name().matches("[a-z0-9-]{1,16}"), game, "the name has 1 to 16 of a-z 0-9 -");
        Mistake.unless(rules.seatsMin() >= 1 && rules.seatsMin() <= rules.seatsMax() &&
            rules.seatsMax() <= GameType.SEATS_MAX, game, "the seats are from 1 to " + GameType.SEATS_MAX);
        Mistake.unless(rules.ticksPerSecond() >= 1 && rules.ticksPerSecond() <= GameType.TICKS_PER_SECOND_MAX &&
            rules.rewindTicks() >= 0 && rules.rewindTicks() <= rules.ticksPerSecond(), game,
            "ticksPerSecond is 1 to " + GameType.TICKS_PER_SECOND_MAX + ", and rewindTicks is at most as many");
        Mistake.unless(rules.graceSeconds() >= 0 && rules.graceSeconds() <= GameType.GRACE_SECONDS_MAX, game,
            "graceSeconds is 1 to " + GameType.GRACE_SECONDS_MAX + ", or 0 for the setting master.grace");
        for (final VariableElement field : ElementFilter.fieldsIn(game.getEnclosedElements()))
        {
            Mistake.unless(field.getModifiers().containsAll(Set.of(Modifier.STATIC, Modifier.FINAL)) ||
                field.getModifiers().contains(Modifier.TRANSIENT), field, "a snapshot would lack " + field +
                "; move it into the state, with @SeenBy(NOBODY) if it is secret, or mark it as transient and rebuild" +
                " it in AfterRestore.afterRestore");
        }
    }

    private String settings()
    {
        final StringBuilder methods = new StringBuilder();
        final BiConsumer<String, Object> add = (signature, value) -> methods.append(
            String.format(Locale.ROOT, "    @Override public %s() { return %s; }\n", signature, value));
        add.accept("String name", '"' + rules.name() + '"');
        add.accept("int seatsMin", rules.seatsMin());
        add.accept("int seatsMax", rules.seatsMax());
        add.accept("int spectatorsMax", rules.spectatorsMax());
        add.accept("int ticksPerSecond", rules.ticksPerSecond());
        add.accept("boolean usesStore", rules.usesStore() + " || !collections().isEmpty()");
        add.accept("boolean requiresAccount", rules.requiresAccount());
        add.accept("boolean playersMayCreate", rules.playersMayCreate());
        add.accept("boolean declaresCreators", game.getAnnotationMirrors().stream()
            .flatMap((it) -> it.getElementValues().keySet().stream())
            .anyMatch((it) -> it.getSimpleName().contentEquals("playersMayCreate")));
        add.accept("int graceSeconds", rules.graceSeconds());
        add.accept("boolean wantsStandby", rules.wantsStandby());
        add.accept("boolean allowsFarStandby", rules.allowsFarStandby());
        add.accept("boolean isDurable", rules.durable());
        final String spectators = Rules.Spectators.class.getCanonicalName();
        add.accept(spectators + " spectatorsSee", spectators + "." + spectatorsSee());
        add.accept("java.util.List<Class<?>> constantHolders", neighbours().filter(TypeSource::hasConstants)
            .map((it) -> it + ".class").sorted().collect(Collectors.joining(", ", "java.util.List.of(", ")")));
        final Map<String, String> lists = new TreeMap<>();
        for (final ExecutableElement method : ElementFilter.methodsIn(game.getEnclosedElements()))
        {
            final String name = method.getSimpleName().toString();
            if (LISTS.containsKey(name) && method.getParameters().isEmpty())
            {
                final String type = "java.util.List<" + LISTS.get(name) + ">";
                Mistake.unless(method.getModifiers().contains(Modifier.STATIC) &&
                    method.getReturnType().toString().replace("java.lang.", "").equals(type), method,
                    name + " must be static, and return " + type);
                codecs.requireVisible(method, method);
                lists.put(name, game + "." + name + "()");
            }
        }

        final BinaryOperator<String> both = (declared, found) ->
            "java.util.stream.Stream.concat(" + found + ".stream(), " + declared + ".stream()).distinct().toList()";
        lists.merge("configs", listOf(Config.class, typesAround()), both);
        final String readOnly = lists.remove("savedReadOnly");
        if (readOnly != null)
        {
            lists.merge("saved", readOnly, both);
            lists.put("readOnlyCollections", SavedDocuments.class.getName() + ".withNamesOf(" + readOnly + ", " +
                lists.getOrDefault("readOnlyCollections", "java.util.List.of()") + ")");
        }
        if (lists.containsKey("saved") || typesIn(game).anyMatch((it) -> it.getAnnotation(Saved.class) != null))
        {
            lists.merge("saved", listOf(Saved.class, typesIn(game)), both);
            lists.put("collections", SavedDocuments.class.getName() + ".withThoseOf(saved(), " +
                lists.getOrDefault("collections", "java.util.List.of()") + ")");
        }
        lists.forEach((name, value) -> add.accept("java.util.List<" + LISTS.get(name) + "> " + name, value));
        return methods.toString();
    }

    /** Returns the expression for those of some types that have an annotation. */
    private String listOf(final Class<? extends Annotation> annotation, final Stream<TypeElement> types)
    {
        final List<TypeElement> records = types
            .filter((it) -> it.getAnnotation(annotation) != null).toList();
        records.forEach((it) -> codecs.requireVisible(it, it));
        return records.stream().map((it) -> it + ".class").sorted()
            .collect(Collectors.joining(", ", "java.util.List.<Class<?>>of(", ")"));
    }

    /** Returns the top-level classes in the package of the game, without games and their types. */
    private Stream<TypeElement> neighbours()
    {
        return inPackage.stream().filter((it) -> !it.getSuperclass().toString().startsWith(TypedGame.class.getName()));
    }

    /** Returns the classes inside the game, and those in its package outside all games. */
    private Stream<TypeElement> typesAround()
    {
        return Stream.concat(typesIn(game), neighbours().flatMap((it) -> Stream.concat(Stream.of(it), typesIn(it))));
    }

    /** True if a class has a constant whose type names a class outside the JDK. */
    private static boolean hasConstants(final TypeElement type)
    {
        return Stream.concat(Stream.of(type), typesIn(type))
            .flatMap((it) -> ElementFilter.fieldsIn(it.getEnclosedElements()).stream())
            .anyMatch((it) -> it.getKind() == ElementKind.FIELD && it.getModifiers().contains(Modifier.STATIC) &&
            it.asType().toString().replaceAll("java\\.[\\w.]+", "").matches(".*\\p{Lu}.*"));
    }

    private String inputs()
    {
        final Map<String, String> shapes = new LinkedHashMap<>();
        for (final ExecutableElement method : ElementFilter.methodsIn(game.getEnclosedElements()))
        {
            if (method.getAnnotation(Input.class) != null)
            {
                add(shapes, method, input(method, shapes.size()));
            }
        }

        return recordOf(shapes);
    }

    private String input(final ExecutableElement method, final int number)
    {
        final List<? extends VariableElement> parameters = method.getParameters();
        Mistake.unless(!parameters.isEmpty() && parameters.get(0).asType().getKind() == TypeKind.INT &&
            !method.getModifiers().contains(Modifier.STATIC) && method.getThrownTypes().isEmpty(), method,
            "an input is not static, declares no exception, and has the int seat as its first parameter");
        codecs.requireVisible(method, method);
        final Map<String, String> shapes = new LinkedHashMap<>();
        inputCalls.append(
            String.format(Locale.ROOT, "        if (number == %d) game.%s(seat", number, method.getSimpleName()));
        int offset = 0;
        for (final VariableElement parameter : parameters.subList(1, parameters.size()))
        {
            final Codec codec = codecs.of(parameter, Site.Use.INPUT);
            shapes.put(parameter.getSimpleName().toString(), codec.text());
            inputCalls.append(
                String.format(Locale.ROOT, ", Codecs.r%d(%s, s, %d)", codec.number(), codec.zero(), offset));
            offset += codec.slots();
        }

        inputCalls.append(");\n");
        return recordOf(shapes);
    }

    private String events()
    {
        final Map<String, String> shapes = new LinkedHashMap<>();
        for (final TypeElement event : Stream.concat(ownEvents(), otherEvents()).toList())
        {
            final Codec codec = codecs.of(event.asType(), new Site(event, Site.Use.EVENT, false));
            Mistake.unless(codec.shape().kind() == Shape.ValueKind.RECORD, event, "an event is a record or a class");
            final String write = String.format(
                Locale.ROOT, " { Codecs.w%d((%s)event, s, 0); return %d; }\n", codec.number(), event, shapes.size());
            // The class of an event may extend that of another event, or be extended by a class that is no event.
            eventWrites.insert(0, "        if (event != null && event.getClass() == " + event + ".class)" + write)
                .append("        if (" + event + ".class.isInstance(event))" + write);
            add(shapes, event, codec.text());
        }

        return recordOf(shapes);
    }

    private Stream<TypeElement> ownEvents()
    {
        return ElementFilter.typesIn(game.getEnclosedElements()).stream().filter(this::isEvent);
    }

    /** Returns the events that are deeper inside the game, or in its package outside all games. */
    private Stream<TypeElement> otherEvents()
    {
        return typesAround().filter((it) -> isEvent(it) && !it.getEnclosingElement().equals(game))
            .sorted(Comparator.comparing(Object::toString));
    }

    private static Stream<TypeElement> typesIn(final Element outer)
    {
        return ElementFilter.typesIn(outer.getEnclosedElements()).stream()
            .filter((it) -> !it.getSuperclass().toString().startsWith(TypedGame.class.getName()))
            .flatMap((it) -> Stream.concat(Stream.of(it), typesIn(it)));
    }

    private boolean isEvent(final TypeElement type)
    {
        return !type.getModifiers().contains(Modifier.ABSTRACT) && environment.getTypeUtils().isSubtype(
            type.asType(), environment.getElementUtils().getTypeElement(TypedEvent.class.getName()).asType());
    }

    private void add(final Map<String, String> shapes, final Element message, final String shape)
    {
        Mistake.unless(shapes.put(message.getSimpleName().toString(), shape) == null, message,
            "clients know inputs and events by their names, so two of them cannot share one");
        Mistake.unless(shapes.size() <= MESSAGES_MAX && source.parse(shape).slots() <= MESSAGE_SLOTS_MAX, message,
            "a game has at most " + MESSAGES_MAX + " inputs and as many events, each of " + MESSAGE_SLOTS_MAX +
            " slots");
    }

    private static String recordOf(final Map<String, String> shapes)
    {
        return "record " + shapes.size() + shapes.entrySet().stream()
            .map((it) -> " " + it.getKey() + " - " + it.getValue()).collect(Collectors.joining());
    }
}
