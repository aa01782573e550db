package io.muster.game.jar;

import io.muster.game.Destination;
import io.muster.game.NewInstance;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.PseudoInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ConvertInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.lang.constant.DirectMethodHandleDesc;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.IntStream;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

/**
 * The games of which the code of a jar creates instances, by the texts in the methods that make a {@link NewInstance}.
 * The host must know them before the first such call, or a player could create a paid game for free until then.
 */
public final class CreatedGames
{
    private static final String NEW_INSTANCE = NewInstance.class.getName().replace('.', '/');
    private static final String DESTINATION = Destination.class.getName().replace('.', '/');

    private final List<Creator> creators = new ArrayList<>();

    /** A method with its number of creations, and its constant texts that may be the names of their games. */
    private record Creator(long creations, List<String> texts)
    {
    }

    CreatedGames(final JarFile jar) throws IOException
    {
        for (final JarEntry entry : jar.versionedStream().filter((it) -> it.getName().endsWith(".class") &&
            !it.getName().startsWith("io/muster/game/")).toList())
        {
            try (InputStream in = jar.getInputStream(entry))
            {
                final byte[] bytes = in.readAllBytes();
                if (new String(bytes, ISO_8859_1).contains(NEW_INSTANCE))
                {
                    add(ClassFile.of().parse(bytes));
                }
            }
        }
    }

    private void add(final ClassModel type)
    {
        for (final MethodModel method : type.methods())
        {
            final List<CodeElement> code = method.code().stream().flatMap((it) -> it.elementStream()).toList();
            final long creations = code.stream().filter(CreatedGames::creates).count();
            if (creations > 0)
            {
                creators.add(new Creator(creations, namesIn(code)));
            }
        }
    }

    private static List<String> namesIn(final List<CodeElement> code)
    {
        final List<String> names = new ArrayList<>();
        for (int i = 0; i < code.size(); i++)
        {
            if (code.get(i) instanceof ConstantInstruction constant &&
                constant.constantValue() instanceof String text && mayBeName(code.subList(i + 1, code.size())) &&
                !hasComputedAlternative(code, i))
            {
                names.add(text);
            }
        }
        return names;
    }

    /** True for the text in {@code flag ? "a" : name}, which does not tell what the code creates. */
    private static boolean hasComputedAlternative(final List<CodeElement> code, final int text)
    {
        final Label end = endOfBranch(code.get(text + 1));
        return end != null && IntStream.range(1, code.size()).filter((i) -> end.equals(endOfBranch(code.get(i))))
            .mapToObj((i) -> code.get(i - 1))
            .anyMatch((last) -> !(last instanceof ConstantInstruction || last instanceof ThrowInstruction));
    }

    /** Returns the place at which the branches of an expression meet, or null if an element ends no branch. */
    private static Label endOfBranch(final CodeElement element)
    {
        return switch (element)
        {
            case BranchInstruction jump when jump.opcode() == Opcode.GOTO -> jump.target();
            case LabelTarget target -> target.label();
            default -> null;
        };
    }

    /**
     * False if the code after a text passes it to a method that creates nothing. An area or an asset may be called as
     * a game is, and must not pass for a name that the code computes.
     */
    private static boolean mayBeName(final List<CodeElement> following)
    {
        // The number of values above the text on the operand stack.
        int above = 0;
        for (final CodeElement element : following)
        {
            switch (element)
            {
                case InvokeInstruction call ->
                {
                    above -= call.typeSymbol().parameterCount() + (call.opcode() == Opcode.INVOKESTATIC ? 0 : 1);
                    if (above < 0)
                    {
                        return creates(call);
                    }
                    above += call.type().stringValue().endsWith(")V") ? 0 : 1;
                }
                case ConstantInstruction _, LoadInstruction _ -> above++;
                case FieldInstruction field when field.opcode() == Opcode.GETSTATIC -> above++;
                case OperatorInstruction it -> above -= it.opcode().name().matches(".NEG|ARRAYLENGTH") ? 0 : 1;
                case FieldInstruction field when field.opcode() == Opcode.GETFIELD -> { }
                case ConvertInstruction _, TypeCheckInstruction _, PseudoInstruction _ -> { }
                default ->
                {
                    return true;
                }
            }
        }
        return true;
    }

    private static boolean creates(final CodeElement element)
    {
        return switch (element)
        {
            case InvokeInstruction call -> creates(call.owner().asInternalName(), call.name().stringValue());
            case InvokeDynamicInstruction reference -> reference.bootstrapArgs().stream()
                .anyMatch((it) -> it instanceof DirectMethodHandleDesc method &&
                creates(method.owner().descriptorString().replaceAll("^L|;$", ""), method.methodName()));
            default -> false;
        };
    }

    private static boolean creates(final String owner, final String method)
    {
        return owner.equals(DESTINATION) && method.equals("create") ||
            owner.equals(NEW_INSTANCE) && method.equals("<init>");
    }

    /**
     * True if the code may create a game. A method that names fewer games than it creates computes a name, which may
     * be that of any game.
     *
     * @param isGame true for the name of a game that the node knows.
     */
    public boolean mayInclude(final String game, final Predicate<String> isGame)
    {
        return creators.stream()
            .anyMatch((it) -> it.texts.contains(game) || it.texts.stream().filter(isGame).count() < it.creations);
    }
}
