package io.tidemark.broker.host;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;

/** Loads its own, rewritten copies of some classes of the tests' class path, and lacks some others. */
final class RewritingLoader extends ClassLoader {
    private final Predicate<String> copied;
    private final Predicate<String> absent;
    private final BiFunction<String, ClassVisitor, ClassVisitor> rewriter;

    /** @param rewriter gets a class's name, and the visitor that writes the copy */
    RewritingLoader(
            ClassLoader parent,
            Predicate<String> copied,
            Predicate<String> absent,
            BiFunction<String, ClassVisitor, ClassVisitor> rewriter) {
        super(parent);
        this.copied = copied;
        this.absent = absent;
        this.rewriter = rewriter;
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (absent.test(name)) {
            throw new ClassNotFoundException(name);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded != null ? loaded : copied.test(name) ? copy(name) : super.loadClass(name, resolve);
    }

    private Class<?> copy(String name) throws ClassNotFoundException {
        try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (original == null) {
                throw new ClassNotFoundException(name);
            }
            ClassWriter copy = new ClassWriter(ClassWriter.COMPUTE_MAXS);
            new ClassReader(original).accept(rewriter.apply(name, copy), 0);
            byte[] bytes = copy.toByteArray();
            return defineClass(name, bytes, 0, bytes.length, getClass().getProtectionDomain());
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    /** Keeps a broker from installing the plug-in by itself. */
    @Override
    public @Nullable URL getResource(String name) {
        return name.equals(SiteListener.RESOURCE) ? null : super.getResource(name);
    }
}
