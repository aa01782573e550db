package io.muster.game.guard;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodTooLargeException;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Adds calls of {@link GameThread#check} to a class: to each loop, to each {@code catch}, and to the start of each
 * method that may be part of a recursion or the body of a stream. It also adds the {@link CallGuards}. The added code
 * has no jumps and leaves the operand stack as it was, so frames and line numbers stay valid.
 */
public final class StepChecks
{
    static final String THREAD = Type.getInternalName(GameThread.class);

    private StepChecks()
    {
    }

    /**
     * Returns the class with the checks; or unchanged, if ASM cannot read it.
     *
     * @param redirects true to add the {@link RedirectedCalls} too.
     */
    public static byte[] addTo(final byte[] classFile, final boolean redirects)
    {
        try
        {
            final ClassReader reader = new ClassReader(classFile);
            return addTo(reader, outlinesOf(reader), redirects);
        }
        catch (final IllegalArgumentException | IndexOutOfBoundsException ex)
        {
            return classFile;
        }
    }

    /** A method that would get too long goes without the guards of its arrays, and then without its checks. */
    private static byte[] addTo(final ClassReader reader, final Map<String, Outline> outlines, final boolean redirects)
    {
        final ClassWriter writer = new ClassWriter(reader, 0);
        final ReferenceBridges bridges = new ReferenceBridges(reader);
        reader.accept(new ClassVisitor(Opcodes.ASM9, redirects ? new RedirectedCalls(writer) : writer)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String generic, final String[] thrown)
            {
                final Outline outline = outlines.get(name + type);
                final MethodVisitor guarded = new CallGuards(super.visitMethod(access, name, type, generic, thrown),
                    outline.locals, outline.overflows == 0, bridges);
                return outline.overflows > 1 ? guarded :
                    new CheckedMethod(guarded, outline.hasCalls || (access & Opcodes.ACC_SYNTHETIC) != 0);
            }

            @Override
            public void visitEnd()
            {
                bridges.writeTo(writer);
                super.visitEnd();
            }
        }, 0);
        try
        {
            return writer.toByteArray();
        }
        catch (final MethodTooLargeException ex)
        {
            if (outlines.get(ex.getMethodName() + ex.getDescriptor()).overflows++ > 1)
            {
                throw ex;
            }
            return addTo(reader, outlines, redirects);
        }
    }

    private static Map<String, Outline> outlinesOf(final ClassReader reader)
    {
        final Map<String, Outline> outlines = new HashMap<>();
        reader.accept(new ClassVisitor(Opcodes.ASM9)
        {
            @Override
            public MethodVisitor visitMethod(
                final int access, final String name, final String type, final String generic, final String[] thrown)
            {
                return outlines.computeIfAbsent(name + type, (same) -> new Outline());
            }
        }, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return outlines;
    }

    /** The facts about a method that must be known before its first instruction is written. */
    private static final class Outline extends MethodVisitor
    {
        /** A method without calls, such as a getter, ends by itself unless it loops. */
        boolean hasCalls;
        int locals;
        /** The attempts in which the method has become too long. */
        int overflows;

        Outline()
        {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitMethodInsn(
            final int opcode, final String owner, final String name, final String type, final boolean isInterface)
        {
            hasCalls = true;
        }

        @Override
        public void visitMaxs(final int stackMax, final int localsMax)
        {
            locals = localsMax;
        }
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

        private void checkIf(final boolean isDue)
        {
            if (isDue)
            {
                super.visitMethodInsn(Opcodes.INVOKESTATIC, THREAD, "check", "()V", false);
            }
        }
    }
}
