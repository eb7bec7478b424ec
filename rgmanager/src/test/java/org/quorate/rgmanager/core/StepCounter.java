package org.quorate.rgmanager.core;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.util.function.Supplier;

/**
 * A class loader that counts the work of rgmanager's core: each return from a method or lambda, and each jump, which
 * ends every round of a loop. Unlike a time, the count is the same in every run. It misses what the JDK does without
 * calling back, such as copying a list.
 */
public final class StepCounter extends ClassLoader {
    private static final String CORE = "org.quorate.rgmanager.core.";
    private static final String PROTOCOLS = "org.quorate.protocol.";

    private static long steps;
    private static boolean counting;

    StepCounter() {
        super(StepCounter.class.getClassLoader());
    }

    /** Called by the loaded classes. */
    public static void step() {
        steps += counting ? 1 : 0;
    }

    /** Counts the steps of one call into the core, and not those of the simulated world around it. */
    public static <T> T count(Supplier<T> call) {
        counting = true;
        try {
            return call.get();
        } finally {
            counting = false;
        }
    }

    /** The steps counted so far. */
    public static long steps() {
        return steps;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("org.quorate.") || name.equals(StepCounter.class.getName())) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        try (var in = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new ClassNotFoundException(name);
            }
            byte[] bytes = in.readAllBytes();
            if (name.startsWith(CORE) || name.startsWith(PROTOCOLS)) {
                bytes = ClassFile.of().transformClass(ClassFile.of().parse(bytes),
                        ClassTransform.transformingMethodBodies(StepCounter::instrument));
            }
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException unreadable) {
            throw new ClassNotFoundException(name, unreadable);
        }
    }

    private static void instrument(CodeBuilder code, CodeElement element) {
        if (element instanceof ReturnInstruction
                || element instanceof BranchInstruction jump && jump.opcode() == Opcode.GOTO) {
            code.invokestatic(ClassDesc.of(StepCounter.class.getName()), "step", ConstantDescs.MTD_void);
        }
        code.with(element);
    }
}
