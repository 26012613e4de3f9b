package io.tidemark.broker.host.release;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the symbols that the plug-in's compiled code uses, and that the running RocketMQ lacks. The JVM would report each only at its first
 * use, perhaps in a thread that holds a message. This class reads constant pools itself, because the jar can have no library.
 */
final class Links {
    // The tags of the constant pool; see section 4.4 of the JVM specification.
    private static final int TEXT = 1;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int INTERFACE_METHOD = 11;
    /** The size of each other constant, by its tag. */
    private static final int[] BYTES = {0, 0, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4};

    private final int[] tags;
    private final int[] values;
    private final String[] texts;
    private final boolean extendsRocketMq;

    private Links(String path) throws IOException {
        try (DataInputStream in =
                new DataInputStream(new BufferedInputStream(Links.class.getResourceAsStream("/" + path + ".class")))) {
            in.readLong(); // the magic number and the version
            tags = new int[in.readUnsignedShort()];
            values = new int[tags.length];
            texts = new String[tags.length];
            for (int i = 1; i < tags.length; i += BYTES[tags[i]] == Long.BYTES ? 2 : 1) {
                tags[i] = in.readUnsignedByte();
                texts[i] = tags[i] == TEXT ? in.readUTF() : "";
                for (int left = BYTES[tags[i]]; left > 0; left--) {
                    values[i] = values[i] << Byte.SIZE | in.readUnsignedByte();
                }
            }
            in.readInt(); // the flags and the class itself
            extendsRocketMq = texts[values[in.readUnsignedShort()]].startsWith("org/apache/rocketmq/");
        }
    }

    /** Passes each missing symbol to a consumer, after the path of the class that uses it. */
    static void findMissing(BiConsumer<String, String> missing) throws IOException {
        List<String> paths = new ArrayList<>(Collections.singleton("io/tidemark/broker/host/Installation"));
        for (int next = 0; next < paths.size(); next++) {
            new Links(paths.get(next)).check(paths.get(next), paths, missing);
        }
    }

    private void check(String path, List<String> paths, BiConsumer<String, String> missing) {
        for (int i = 1; i < tags.length; i++) {
            String used = tags[i] == CLASS ? texts[values[i]] : "";
            if (used.startsWith("io/tidemark/broker/host/") && !paths.contains(used)) {
                paths.add(used);
            } else if (tags[i] >= FIELD && tags[i] <= INTERFACE_METHOD) {
                String owner = texts[values[values[i] >>> 16]];
                int nameAndType = values[values[i] & 0xffff];
                String name = texts[nameAndType >>> 16];
                // A subclass names itself as the owner of what it inherits.
                if ((owner.startsWith("org/apache/rocketmq/") || (owner.equals(path) && extendsRocketMq))
                        && !exists(owner, name, texts[nameAndType & 0xffff])) {
                    missing.accept(path, owner.substring(owner.lastIndexOf('/') + 1) + '.' + name);
                }
            }
        }
    }

    private static boolean exists(String owner, String name, String descriptor) {
        try {
            Class<?> type = Declarations.load(owner.replace('/', '.'));
            return has(type, name, descriptor) || (type != null && has(Object.class, name, descriptor));
        } catch (NoClassDefFoundError inSignature) {
            return false;
        }
    }

    private static boolean has(@Nullable Class<?> type, String name, String descriptor) {
        if (type == null) {
            return false;
        }
        if (name.equals("<init>")) {
            return Stream.of(type.getDeclaredConstructors())
                    .anyMatch(code -> describes(descriptor, void.class, code.getParameterTypes()));
        }
        boolean declares = descriptor.startsWith("(")
                ? Stream.of(type.getDeclaredMethods())
                        .anyMatch(code -> code.getName().equals(name)
                                && describes(descriptor, code.getReturnType(), code.getParameterTypes()))
                : Stream.of(type.getDeclaredFields())
                        .anyMatch(
                                field -> field.getName().equals(name) && describes("()" + descriptor, field.getType()));
        return declares
                || has(type.getSuperclass(), name, descriptor)
                || Stream.of(type.getInterfaces()).anyMatch(other -> has(other, name, descriptor));
    }

    private static boolean describes(String descriptor, Class<?> result, Class<?>... parameters) {
        return MethodType.methodType(result, parameters)
                .toMethodDescriptorString()
                .equals(descriptor);
    }
}
