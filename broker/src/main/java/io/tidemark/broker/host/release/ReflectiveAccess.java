package io.tidemark.broker.host.release;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reaches the parts of RocketMQ that are not public, or that differ between its versions. A missing member throws {@link
 * IllegalStateException}.
 */
public final class ReflectiveAccess {
    private ReflectiveAccess() {}

    /** A method bound to its object. Looking a method up is slow, so frequent callers keep this. */
    public static final class Call {
        private final Object target;
        private final Method method;

        private Call(Object target, Method method) {
            this.target = target;
            this.method = method;
        }

        /** Calls the method and returns its result, which is null for a method without one. */
        @Nullable
        public Object invoke(Object... arguments) {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException e) {
                throw new IllegalStateException(method + " failed: " + e.getCause(), e);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot call " + method, e);
            }
        }

        /** Calls a method that returns a value. */
        public Object get(Object... arguments) {
            return Objects.requireNonNull(invoke(arguments), method.getName());
        }
    }

    public static @Nullable Call optionalMethod(Object target, String name, Class<?>... parameters) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Method method : type.getDeclaredMethods()) {
                if (method.getName().equals(name) && Arrays.equals(method.getParameterTypes(), parameters)) {
                    method.setAccessible(true);
                    return new Call(target, method);
                }
            }
        }
        return null;
    }

    public static Call method(Object target, String name, Class<?>... parameters) {
        Call call = optionalMethod(target, name, parameters);
        if (call == null) {
            throw missing(target, name + "()");
        }
        return call;
    }

    /** Calls a getter. */
    public static Object get(Object target, String getter) {
        return method(target, getter).get();
    }

    /** Calls a getter. Returns null if this version of RocketMQ lacks it. */
    public static @Nullable Object getIfPresent(Object target, String getter) {
        Call call = optionalMethod(target, getter);
        return call == null ? null : call.invoke();
    }

    /** Calls a boolean getter. Returns false if this version of RocketMQ lacks it. */
    public static boolean isTrue(Object target, String getter) {
        return Objects.equals(getIfPresent(target, getter), true);
    }

    /** Returns a class of RocketMQ's protocol, which is in a different package in each major version. */
    public static Class<?> protocolClass(String name) throws ClassNotFoundException {
        try {
            return Class.forName("org.apache.rocketmq.remoting.protocol." + name);
        } catch (ClassNotFoundException rocketMq4) {
            return Class.forName("org.apache.rocketmq.common.protocol." + name);
        }
    }

    /** Reads the first of these fields that exists. */
    public static Object field(Object target, String... names) {
        Field field = findField(target, names);
        if (field == null) {
            throw missing(target, names[0]);
        }
        return Objects.requireNonNull(read(field, target), field.getName());
    }

    /** Replaces the value of a field, which may be final. */
    public static void set(Object target, String name, Object value) {
        Field field = findField(target, name);
        if (field == null) {
            throw missing(target, name);
        }
        try {
            field.set(target, value);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot replace " + field, e);
        }
    }

    /** Returns a reader of a field. It returns null if this version of RocketMQ lacks the field. */
    public static Supplier<@Nullable Object> optionalField(Object target, String name) {
        Field field = findField(target, name);
        return () -> field == null ? null : read(field, target);
    }

    private static @Nullable Field findField(Object target, String... names) {
        for (Class<?> type = target.getClass(); type != null; type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (Arrays.asList(names).contains(field.getName())) {
                    field.setAccessible(true);
                    return field;
                }
            }
        }
        return null;
    }

    private static @Nullable Object read(Field field, Object target) {
        try {
            return field.get(target);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }

    /** Returns a constructor of an inner class, which takes the outer object before these parameters. */
    public static Constructor<?> innerConstructor(Object outer, String name, Class<?>... parameters) {
        for (Class<?> inner : outer.getClass().getDeclaredClasses()) {
            for (Constructor<?> constructor : inner.getDeclaredConstructors()) {
                Class<?>[] types = constructor.getParameterTypes();
                if (inner.getSimpleName().equals(name)
                        && Arrays.equals(Arrays.copyOfRange(types, 1, types.length), parameters)) {
                    constructor.setAccessible(true);
                    return constructor;
                }
            }
        }
        throw missing(outer, name);
    }

    private static IllegalStateException missing(Object target, String member) {
        return new IllegalStateException("tidemark: " + target.getClass().getName() + " has no member " + member
                + "; the plug-in supports RocketMQ 4.9 and 5.1 to 5.5. Update the plug-in, or remove its jar");
    }
}
