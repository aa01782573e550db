package io.muster.game.guard;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.util.HashSet;
import java.util.Set;

/**
 * Adds calls of {@link GameThread#check} to a class: to each loop, to each {@code catch}, and to the start of each
 * method that may be part of a recursion or the body of a stream. Calls that end the process become
 * {@link GameThread#exit}. No added call changes the operand stack, so frames and line numbers stay valid.
 */
public final class StepChecks
{
    private static final String THREAD = Type.getInternalName(GameThread.class);
    private static final Set<String> EXITS =
        Set.of("java/lang/System.exit(I)V", "java/lang/Runtime.exit(I)V", "java/lang/Runtime.halt(I)V");

    private StepChecks()
    {
    }

    /** Returns the class with the checks; or unchanged, if ASM cannot read it or a method would get too long. */
    public static byte[] addTo(final byte[] classFile)
    {
        try
        {
            final ClassReader reader = new ClassReader(classFile);
            final Set<String> callers = callersIn(reader);
            final ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new ClassVisitor(Opcodes.ASM9, writer)
            {
                @Override
                public MethodVisitor visitMethod(
                    final int access, final String name, final String type, final String generic, final String[] thrown)
                {
                    return new CheckedMethod(super.visitMethod(access, name, type, generic, thrown),
                        callers.contains(name + type) || (access & Opcodes.ACC_SYNTHETIC) != 0);
                }
            }, 0);
            return writer.toByteArray();
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            return classFile;
        }
    }

    /** Returns the methods that call a method. The others, such as getters, end by themselves unless they loop. */
    private static Set<String> callersIn(final ClassReader reader)
    {
        final Set<String> callers = new HashSet<>();
        reader.accept(new ClassVisitor(Opcodes.ASM9)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String generic, final String[] thrown)
            {
                return new MethodVisitor(Opcodes.ASM9)
                {
                    @Override
                    public void visitMethodInsn(
                        final int opcode, final String owner, final String called, final String of, final boolean isApi)
                    {
                        callers.add(name + type);
                    }
                };
            }
        }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return callers;
    }

    private static final class CheckedMethod extends MethodVisitor
    {
        private final Set<Label> passed = new HashSet<>();
        private final Set<Label> catches = new HashSet<>();
        private final boolean checksStart;
        private boolean isAtCatch;

        CheckedMethod(final MethodVisitor next, final boolean checksStart)
        {
            super(Opcodes.ASM9, next);
            this.checksStart = checksStart;
        }

        @Override
        public void visitCode()
        {
            super.visitCode();
            checkIf(checksStart);
        }

        /** A handler without a type is a finally block or the end of a lock. It runs, and throws again. */
        @Override
        public void visitTryCatchBlock(final Label start, final Label end, final Label handler, final String type)
        {
            if (type != null)
            {
                catches.add(handler);
            }
            super.visitTryCatchBlock(start, end, handler, type);
        }

        @Override
        public void visitLabel(final Label label)
        {
            super.visitLabel(label);
            passed.add(label);
            isAtCatch = catches.contains(label);
        }

        @Override
        public void visitFrame(
            final int type, final int localCount, final Object[] locals, final int stackCount, final Object[] stack)
        {
            super.visitFrame(type, localCount, locals, stackCount, stack);
            checkIf(isAtCatch);
        }

        @Override
        public void visitJumpInsn(final int opcode, final Label target)
        {
            checkIf(passed.contains(target));
            super.visitJumpInsn(opcode, target);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            if (EXITS.contains(owner + "." + name + type))
            {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "exit",
                    opcode == Opcodes.INVOKESTATIC ? "(I)V" : "(Ljava/lang/Runtime;I)V", false);
            }
            else
            {
                super.visitMethodInsn(opcode, owner, name, type, isInterface);
            }
        }

        private void checkIf(final boolean isDue)
        {
            if (isDue)
            {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "check", "()V", false);
            }
        }
    }
}
