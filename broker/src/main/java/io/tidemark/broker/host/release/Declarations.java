package io.tidemark.broker.host.release;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Looks up classes and their symbols without initializing them. */
final class Declarations {
    private Declarations() {}

    static @Nullable Class<?> load(String name) {
        try {
            return Class.forName(name, false, Declarations.class.getClassLoader());
        } catch (ClassNotFoundException | NoClassDefFoundError absent) {
            return null;
        }
    }

    /** Finds a declared or inherited symbol, given as {@code field}, {@code method(String, int)} or {@code new(long)}. */
    static @Nullable AccessibleObject find(Class<?> owner, String signature) {
        int open = signature.indexOf('(');
        String name = open < 0 ? signature : signature.substring(0, open);
        for (Class<?> type = owner; type != null; type = type.getSuperclass()) {
            if (open < 0) {
                for (Field field : type.getDeclaredFields()) {
                    if (field.getName().equals(name)) {
                        return field;
                    }
                }
                continue;
            }
            for (Executable code : name.equals("new") ? owner.getDeclaredConstructors() : type.getDeclaredMethods()) {
                if ((code instanceof Constructor || code.getName().equals(name))
                        && signature.endsWith(parameters(code))) {
                    return code;
                }
            }
        }
        return null;
    }

    private static String parameters(Executable code) {
        return Stream.of(code.getParameterTypes())
                .map(Class::getSimpleName)
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
