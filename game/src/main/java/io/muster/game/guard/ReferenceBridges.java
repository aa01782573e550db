package io.muster.game.guard;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

import java.util.ArrayList;
import java.util.List;

/**
 * Turns method references of one class into methods of that class, as a compiler does with lambdas. So
 * {@code ArrayList::new} gets the same {@link CallGuards} as {@code (n) -> new ArrayList<>(n)}.
 */
final class ReferenceBridges
{
    private final List<Bridge> bridges = new ArrayList<>();
    private final ClassReader host;

    private record Bridge(Handle method, Handle target)
    {
    }

    ReferenceBridges(final ClassReader host)
    {
        this.host = host;
    }

    /**
     * Returns a method that calls a target.
     *
     * @param captured the receiver of a bound reference, whose type the method must have exactly; or nothing.
     */
    Handle add(final Handle target, final Type[] captured)
    {
        final Type owner = Type.getObjectType(target.getOwner());
        final String type = switch (target.getTag())
        {
            case Opcodes.H_INVOKESTATIC -> target.getDesc();
            case Opcodes.H_NEWINVOKESPECIAL -> Type.getMethodDescriptor(owner, Type.getArgumentTypes(target.getDesc()));
            default -> "(" + (captured.length == 0 ? owner : captured[0]) + target.getDesc().substring(1);
        };
        final Handle method = new Handle(Opcodes.H_INVOKESTATIC, host.getClassName(), "guarded$" + bridges.size(), type,
            (host.getAccess() & Opcodes.ACC_INTERFACE) != 0);
        bridges.add(new Bridge(method, target));
        return method;
    }

    /** Adds the methods to the class. */
    void writeTo(final ClassVisitor writer)
    {
        bridges.forEach((it) -> write(it.method.getDesc(), it.target, new CallGuards(writer.visitMethod(
            Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC, it.method.getName(), it.method.getDesc(),
            null, null), 0, true, this)));
    }

    private static void write(final String type, final Handle target, final MethodVisitor code)
    {
        code.visitCode();
        if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL)
        {
            code.visitTypeInsn(Opcodes.NEW, target.getOwner());
            code.visitInsn(Opcodes.DUP);
        }
        int locals = 0;
        for (final Type parameter : Type.getArgumentTypes(type))
        {
            code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), locals);
            locals += parameter.getSize();
        }
        final int opcode = switch (target.getTag())
        {
            case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
            case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
            case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
            default -> Opcodes.INVOKESPECIAL;
        };
        code.visitMethodInsn(opcode, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
        code.visitInsn(Type.getReturnType(type).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(locals + 2, locals);
        code.visitEnd();
    }
}
