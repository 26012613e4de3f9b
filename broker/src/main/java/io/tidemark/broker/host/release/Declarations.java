package io.tidemark.broker.host.release;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Looks up classes and their symbols without initializing them. It runs during a broker's start, so it avoids streams. */
final class Declarations {
    /** Reflection copies all of a class's members for each question, and RocketMQ's settings have hundreds. */
    private static final ClassValue<Map<String, List<Member>>> MEMBERS = new ClassValue<Map<String, List<Member>>>() {
        @Override
        protected Map<String, List<Member>> computeValue(Class<?> type) {
            Map<String, List<Member>> byName = new HashMap<>();
            for (Member[] kind : new Member[][] {type.getDeclaredFields(), type.getDeclaredMethods()}) {
                for (Member member : kind) {
                    byName.computeIfAbsent(member.getName(), name -> new ArrayList<>(1))
                            .add(member);
                }
            }
            return byName;
        }
    };

    private Declarations() {}

    static @Nullable Class<?> load(String name) {
        try {
            return Class.forName(name, false, Declarations.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError absent) {
            return null;
        }
    }

    /** Finds the first of some symbols, each given as {@code field}, {@code method(String, int)} or {@code <init>(long)}. */
    static @Nullable AccessibleObject find(Class<?> owner, String... signatures) {
        for (String signature : signatures) {
            String name = signature.split("\\(", -1)[0];
            try {
                Member found = find(owner, name, member -> signature.equals(name + parameters(member)));
                if (found != null) {
                    return (AccessibleObject) found;
                }
            } catch (LinkageError inSignature) {
                // Reflection shows no member of a class if one member names a missing class.
                return null;
            }
        }
        return null;
    }

    /** Finds a declared or inherited member. */
    static @Nullable Member find(Class<?> type, String name, Predicate<Member> fits) {
        boolean isConstructor = name.equals("<init>");
        for (Member member : isConstructor
                ? Arrays.asList(type.getDeclaredConstructors())
                : MEMBERS.get(type).getOrDefault(name, Collections.emptyList())) {
            if (fits.test(member)) {
                return member;
            }
        }
        Class<?> base = type.isInterface() ? Object.class : type.getSuperclass();
        Member inherited = isConstructor || base == null ? null : find(base, name, fits);
        for (Class<?> other : type.getInterfaces()) {
            inherited = inherited == null ? find(other, name, fits) : inherited;
        }
        return inherited;
    }

    private static String parameters(Member member) {
        if (member instanceof Field) {
            return "";
        }
        StringJoiner names = new StringJoiner(", ", "(", ")");
        for (Class<?> type : ((Executable) member).getParameterTypes()) {
            names.add(type.getSimpleName());
        }
        return names.toString();
    }
}
