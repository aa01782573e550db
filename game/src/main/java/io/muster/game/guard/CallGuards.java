package io.muster.game.guard;

import io.muster.game.old.InstanceRules;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Adds {@link GuardedCalls} to one method: to its allocations of arrays, its calls and its method references. */
final class CallGuards extends MethodVisitor
{
    private static final String GUARDED = Type.getInternalName(GuardedCalls.class);
    private static final String LAMBDAS = "java/lang/invoke/LambdaMetafactory";
    private static final String INVOKE = "java/lang/reflect/Method.invoke(";
    private static final int ADDED_STACK = 3;

    /** Each has a method of the same name in {@link GuardedCalls}, which takes the receiver first. */
    private static final Set<String> REPLACED = Set.of(
        "java/lang/System.exit(I)", "java/lang/Runtime.exit(I)", "java/lang/Runtime.halt(I)",
        "java/math/BigInteger.pow(I)", "java/math/BigDecimal.pow(I)", "java/lang/String.repeat(I)",
        "java/util/Collections.nCopies(ILjava/lang/Object;)",
        "java/util/regex/Pattern.matcher(Ljava/lang/CharSequence;)",
        "java/util/regex/Pattern.matches(Ljava/lang/String;Ljava/lang/CharSequence;)",
        "java/lang/String.matches(Ljava/lang/String;)", "java/lang/String.split(Ljava/lang/String;)",
        "java/lang/String.replaceAll(Ljava/lang/String;Ljava/lang/String;)",
        "java/lang/String.replaceFirst(Ljava/lang/String;Ljava/lang/String;)");

    /** Calls whose last argument is the length of a new array: of references, of bytes, or like the first argument. */
    private static final Pattern OF_REFERENCES = Pattern.compile("java/util/(ArrayList|ArrayDeque|PriorityQueue|" +
        "Vector|(Linked)?Hash(Map|Set))\\.(<init>|ensureCapacity)\\(I\\)V");
    private static final Pattern OF_BYTES = Pattern.compile("java/(lang/StringBu(ild|ff)er|nio/ByteBuffer|" +
        "io/ByteArrayOutputStream)\\.(<init>|ensureCapacity|setLength|allocate)\\(I\\).*");
    private static final Pattern COPY = Pattern.compile("java/util/Arrays\\.copyOf\\(.*I\\).*");

    /** Streams that may have any number of elements without holding them. */
    private static final Pattern SOURCE = Pattern.compile("(java/util|io/muster/game)/.*\\." +
        "(range|rangeClosed|iterate|generate|ints|longs|doubles)\\(.*\\)Ljava/util/stream/(Int|Long|Double)?Stream;");

    private final int firstFreeLocal;
    private final boolean mayGrow;
    private final ReferenceBridges bridges;

    private int addedLocals;

    /** @param mayGrow false for a method that has no room for further code, so that calls are only replaced. */
    CallGuards(
        final MethodVisitor next, final int firstFreeLocal, final boolean mayGrow, final ReferenceBridges bridges)
    {
        super(Opcodes.ASM9, next);
        this.firstFreeLocal = firstFreeLocal;
        this.mayGrow = mayGrow;
        this.bridges = bridges;
    }

    @Override
    public void visitIntInsn(final int opcode, final int operand)
    {
        if (opcode == Opcodes.NEWARRAY)
        {
            beforeArray("ZCFDBSIJ".charAt(operand - Opcodes.T_BOOLEAN));
        }
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitTypeInsn(final int opcode, final String type)
    {
        if (opcode == Opcodes.ANEWARRAY)
        {
            beforeArray('L');
        }
        super.visitTypeInsn(opcode, type);
    }

    /** The lengths wait in new local variables. No jump lies between their uses, so no frame needs them. */
    @Override
    public void visitMultiANewArrayInsn(final String type, final int dimensions)
    {
        if (mayGrow)
        {
            addedLocals = Math.max(addedLocals, dimensions);
            for (int i = 0; i < dimensions; i++)
            {
                super.visitVarInsn(Opcodes.ISTORE, firstFreeLocal + i);
            }
            super.visitLdcInsn((double)bytesOf(type.charAt(dimensions)));
            for (int i = 0; i < dimensions; i++)
            {
                super.visitVarInsn(Opcodes.ILOAD, firstFreeLocal + i);
                call("bytesOf", "(DI)D");
            }
            super.visitInsn(Opcodes.D2L);
            super.visitMethodInsn(Opcodes.INVOKESTATIC, StepChecks.THREAD, "reserve", "(J)V", false);
            for (int i = dimensions - 1; i >= 0; i--)
            {
                super.visitVarInsn(Opcodes.ILOAD, firstFreeLocal + i);
            }
        }
        super.visitMultiANewArrayInsn(type, dimensions);
    }

    @Override
    public void visitMethodInsn(
        final int opcode, final String owner, final String name, final String type, final boolean isInterface)
    {
        if (opcode != Opcodes.INVOKESPECIAL && isReplaced(owner, name, type))
        {
            call(name, opcode == Opcodes.INVOKESTATIC ? type : withReceiver(owner, type));
            return;
        }
        final String called = owner + "." + name + type;
        before(called, type);
        super.visitMethodInsn(opcode, InstanceRules.ownerOf(owner, name, type), name, type, isInterface);
        if (mayGrow && type.endsWith("Stream;") && SOURCE.matcher(called).matches())
        {
            call("checked", Type.getMethodDescriptor(Type.getReturnType(type), Type.getReturnType(type)));
        }
    }

    private void before(final String called, final String type)
    {
        if (OF_REFERENCES.matcher(called).matches())
        {
            beforeArray('L');
        }
        else if (OF_BYTES.matcher(called).matches())
        {
            beforeArray('B');
        }
        else if (COPY.matcher(called).matches())
        {
            beforeArray(type.charAt("([".length()));
        }
        else if (mayGrow && called.startsWith(INVOKE))
        {
            // Copies the method from below its two arguments to the top of the stack.
            super.visitInsn(Opcodes.DUP2_X1);
            super.visitInsn(Opcodes.POP2);
            super.visitInsn(Opcodes.DUP_X2);
            call("beforeInvoke", "(Ljava/lang/reflect/Method;)V");
        }
    }

    @Override
    public void visitInvokeDynamicInsn(
        final String name, final String type, final Handle bootstrap, final Object... arguments)
    {
        final Object[] guarded = Stream.of(arguments).map(CallGuards::guarded).toArray();
        // A serializable reference has another bootstrap method, and must keep the name of its target.
        if (bootstrap.getName().equals("metafactory") && bootstrap.getOwner().equals(LAMBDAS) &&
            guarded[1] instanceof Handle target && hasGuardBeside(target))
        {
            guarded[1] = bridges.add(target, Type.getArgumentTypes(type));
        }
        super.visitInvokeDynamicInsn(name, type, bootstrap, guarded);
    }

    private static boolean hasGuardBeside(final Handle target)
    {
        final String called = target.getOwner() + "." + target.getName() + target.getDesc();
        return target.getTag() != Opcodes.H_INVOKESPECIAL && (called.startsWith(INVOKE) ||
            Stream.of(OF_REFERENCES, OF_BYTES, COPY, SOURCE).anyMatch((it) -> it.matcher(called).matches()));
    }

    private static Object guarded(final Object constant)
    {
        return constant instanceof Handle it && isReplaced(it.getOwner(), it.getName(), it.getDesc()) ?
            new Handle(Opcodes.H_INVOKESTATIC, GUARDED, it.getName(),
            it.getTag() == Opcodes.H_INVOKESTATIC ? it.getDesc() : withReceiver(it.getOwner(), it.getDesc()), false) :
            constant;
    }

    @Override
    public void visitMaxs(final int stack, final int locals)
    {
        super.visitMaxs(stack + ADDED_STACK, locals + addedLocals);
    }

    private static boolean isReplaced(final String owner, final String name, final String type)
    {
        return REPLACED.contains(owner + "." + name + type.substring(0, type.indexOf(')') + 1));
    }

    private static String withReceiver(final String owner, final String type)
    {
        return "(L" + owner + ";" + type.substring(1);
    }

    /** The length is on top of the stack, and stays there. */
    private void beforeArray(final char elementType)
    {
        if (mayGrow)
        {
            super.visitInsn(Opcodes.DUP);
            super.visitIntInsn(Opcodes.BIPUSH, bytesOf(elementType));
            call("beforeArray", "(II)V");
        }
    }

    private static int bytesOf(final char type)
    {
        return switch (type)
        {
            case 'Z', 'B' -> Byte.BYTES;
            case 'C', 'S' -> Short.BYTES;
            case 'J', 'D' -> Long.BYTES;
            default -> Integer.BYTES;
        };
    }

    private void call(final String name, final String type)
    {
        super.visitMethodInsn(Opcodes.INVOKESTATIC, GUARDED, name, type, false);
    }
}
