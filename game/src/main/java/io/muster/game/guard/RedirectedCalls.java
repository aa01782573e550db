package io.muster.game.guard;

import io.muster.game.log.GameLogger;
import io.muster.game.log.JulLogger;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.util.Set;
import java.util.stream.Stream;

/**
 * Redirects calls and method references in a class of a jar: those of {@link Math} to
 * {@link StrictMath}, and those that create a logger to {@link GameLogger} and {@link JulLogger}.
 */
final class RedirectedCalls extends ClassVisitor
{
    private static final String LOGGER = Type.getInternalName(GameLogger.class);
    private static final String SLF4J_LOGGER = "org/slf4j/Logger";
    private static final String JUL_LOGGER = "java/util/logging/Logger";
    private static final Set<String> JUL_FACTORIES = Set.of("getLogger", "getAnonymousLogger", "getGlobal");

    /** The methods whose last bit may depend on the processor. All other methods of Math have exact results. */
    private static final Set<String> INEXACT = Set.of("sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh",
        "cosh", "tanh", "asinh", "acosh", "atanh", "exp", "expm1", "log", "log10", "log1p", "pow", "cbrt", "hypot");

    private boolean isLoggerFactory;

    RedirectedCalls(final ClassVisitor next)
    {
        super(Opcodes.ASM9, next);
    }

    @Override
    public void visit(
        final int version, final int access, final String name, final String generic, final String superclass,
        final String[] interfaces)
    {
        isLoggerFactory = name.equals("org/slf4j/LoggerFactory");
        super.visit(version, access, name, generic, superclass, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
        final int access, final String name, final String type, final String generic, final String[] thrown)
    {
        final MethodVisitor next = super.visitMethod(access, name, type, generic, thrown);
        if (isLoggerFactory && name.equals("getLogger") && type.startsWith("(Ljava/lang/String;)"))
        {
            writeGetLogger(next);
            return null;
        }
        return new Redirection(next);
    }

    /** Each version of SLF4J finds its provider in another way, but all create each logger in this method. */
    private static void writeGetLogger(final MethodVisitor method)
    {
        method.visitCode();
        method.visitVarInsn(Opcodes.ALOAD, 0);
        method.visitLdcInsn(Type.getObjectType(SLF4J_LOGGER));
        method.visitMethodInsn(
            Opcodes.INVOKESTATIC, LOGGER, "forSlf4j", "(Ljava/lang/String;Ljava/lang/Class;)Ljava/lang/Object;", false);
        method.visitTypeInsn(Opcodes.CHECKCAST, SLF4J_LOGGER);
        method.visitInsn(Opcodes.ARETURN);
        method.visitMaxs(2, 1);
        method.visitEnd();
    }

    private static final class Redirection extends MethodVisitor
    {
        Redirection(final MethodVisitor next)
        {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            super.visitMethodInsn(opcode, ownerOf(owner, name), nameOf(owner, name), type, isInterface);
        }

        @Override
        public void visitInvokeDynamicInsn(
            final String name, final String type, final Handle bootstrap, final Object... arguments)
        {
            super.visitInvokeDynamicInsn(
                name, type, bootstrap, Stream.of(arguments).map(Redirection::redirected).toArray());
        }

        private static Object redirected(final Object constant)
        {
            return constant instanceof Handle it ? new Handle(it.getTag(), ownerOf(it.getOwner(), it.getName()),
                nameOf(it.getOwner(), it.getName()), it.getDesc(), it.isInterface()) : constant;
        }

        private static String nameOf(final String owner, final String name)
        {
            return owner.equals(JUL_LOGGER) && name.equals("getGlobal") ? "global" : name;
        }

        private static String ownerOf(final String owner, final String name)
        {
            if (owner.equals("java/lang/Math") && INEXACT.contains(name))
            {
                return "java/lang/StrictMath";
            }
            if (owner.equals(JUL_LOGGER) && JUL_FACTORIES.contains(name))
            {
                return Type.getInternalName(JulLogger.class);
            }
            return owner.equals("java/lang/System") && name.equals("getLogger") ? LOGGER : owner;
        }
    }
}
