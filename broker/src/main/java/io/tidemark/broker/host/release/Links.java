package io.tidemark.broker.host.release;

import java.io.DataInputStream;
import java.io.IOException;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLConnection;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;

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
    /** The size of each constant by its tag, without the characters of a text. */
    private static final int[] BYTES = {0, 2, 0, 4, 4, 8, 8, 2, 2, 4, 4, 4, 4, 0, 0, 3, 2, 4, 4};

    private static final int POOL_START = 10;
    private static final String HOST = "io/tidemark/broker/host/";

    private final ByteBuffer bytes;
    private final int[] starts;
    private final boolean extendsRocketMq;

    private Links(URL file) throws IOException {
        URLConnection source = file.openConnection();
        bytes = ByteBuffer.allocate(source.getContentLength());
        try (DataInputStream in = new DataInputStream(source.getInputStream())) {
            in.readFully(bytes.array());
        }
        starts = new int[bytes.getChar(POOL_START - 2)];
        int at = POOL_START;
        for (int i = 1; i < starts.length; i++) {
            int tag = bytes.get(at);
            starts[i] = at;
            at += 1 + BYTES[tag] + (tag == TEXT ? part(i, 0) : 0);
            i += BYTES[tag] == Long.BYTES ? 1 : 0;
        }
        // The flags and the class itself precede its base.
        extendsRocketMq = text(part(bytes.getChar(at + 4), 0)).startsWith("org/apache/rocketmq/");
    }

    /** Returns the first or second number of a constant. */
    private int part(int constant, int index) {
        return bytes.getChar(starts[constant] + 1 + 2 * index);
    }

    private String text(int constant) {
        return new String(bytes.array(), starts[constant] + 3, part(constant, 0), StandardCharsets.UTF_8);
    }

    /** Passes each missing symbol to a consumer, after the path of the class that uses it. */
    static void findMissing(BiConsumer<String, String> missing) throws IOException {
        // Asking the class loader for each file would search all of RocketMQ's jars each time.
        URL first = Links.class.getResource("/" + HOST + "Installation.class");
        List<String> paths = new ArrayList<>(Collections.singleton(HOST + "Installation"));
        for (int next = 0; next < paths.size(); next++) {
            String path = paths.get(next);
            new Links(new URL(first, path.substring(HOST.length()) + ".class")).check(path, paths, missing);
        }
    }

    private void check(String path, List<String> paths, BiConsumer<String, String> missing) {
        for (int i = 1; i < starts.length; i++) {
            int tag = starts[i] == 0 ? 0 : bytes.get(starts[i]);
            String used = tag == CLASS ? text(part(i, 0)) : "";
            if (used.startsWith(HOST) && !paths.contains(used)) {
                paths.add(used);
            } else if (tag >= FIELD && tag <= INTERFACE_METHOD) {
                String owner = text(part(part(i, 0), 0));
                String name = text(part(part(i, 1), 0));
                // A subclass names itself as the owner of what it inherits.
                if ((owner.startsWith("org/apache/rocketmq/") || (owner.equals(path) && extendsRocketMq))
                        && !exists(owner, name, text(part(part(i, 1), 1)))) {
                    missing.accept(path, owner.substring(owner.lastIndexOf('/') + 1) + '.' + name);
                }
            }
        }
    }

    private static boolean exists(String owner, String name, String descriptor) {
        try {
            Class<?> type = Declarations.load(owner.replace('/', '.'));
            return type != null && Declarations.find(type, name, member -> descriptor.equals(describe(member))) != null;
        } catch (LinkageError inSignature) {
            return false;
        }
    }

    private static String describe(Member member) {
        if (member instanceof Field) {
            return MethodType.methodType(((Field) member).getType())
                    .toMethodDescriptorString()
                    .substring("()".length());
        }
        Class<?> result = member instanceof Method ? ((Method) member).getReturnType() : void.class;
        return MethodType.methodType(result, ((Executable) member).getParameterTypes())
                .toMethodDescriptorString();
    }
}
