package io.tidemark.rocketmq;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lists the offered Java API, one line per type, supertype and member: the public types of the client and of this module, and
 * every Tidemark type that their signatures reach.
 */
final class ApiSignatures {

    private static final Set<String> API_PACKAGES =
            Set.of("io.tidemark.client", "io.tidemark.client.reset", "io.tidemark.rocketmq");
    private static final Pattern TIDEMARK_TYPE = Pattern.compile("io\\.tidemark\\.[a-z.]+[A-Z][\\w$]*");

    /** Modifiers that callers do not depend on, or that only some JDKs print. */
    private static final Pattern IRRELEVANT =
            Pattern.compile("\\b(synchronized|volatile|transient|non-sealed|sealed) ");

    private ApiSignatures() {}

    static SortedSet<String> current() throws ClassNotFoundException {
        Deque<String> open = new ArrayDeque<>();
        new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS).importPackages(API_PACKAGES).stream()
                        .filter(type -> API_PACKAGES.contains(type.getPackageName()))
                        .forEach(type -> open.add(type.getName()));
        Set<String> seen = new HashSet<>();
        SortedSet<String> signatures = new TreeSet<>();
        while (!open.isEmpty()) {
            Class<?> type = Class.forName(open.remove(), false, ApiSignatures.class.getClassLoader());
            if (isExported(type) && seen.add(type.getName())) {
                for (String line : lines(type)) {
                    signatures.add(
                            type.getName() + ": " + IRRELEVANT.matcher(line).replaceAll(""));
                    TIDEMARK_TYPE.matcher(line).results().forEach(reached -> open.add(reached.group()));
                }
            }
        }
        return signatures;
    }

    private static List<String> lines(Class<?> type) {
        List<String> lines = new ArrayList<>(List.of(type.toGenericString()));
        Stream.concat(Stream.ofNullable(type.getGenericSuperclass()), Stream.of(type.getGenericInterfaces()))
                .filter(supertype -> !supertype.equals(Object.class))
                .forEach(supertype -> lines.add("is a " + supertype.getTypeName()));
        if (type.isRecord()) {
            // Record patterns depend on the components and their order.
            lines.add("components " + Arrays.toString(type.getRecordComponents()));
        }
        lines.addAll(closedSets(type));
        Stream.<Executable>concat(Stream.of(type.getDeclaredConstructors()), Stream.of(type.getDeclaredMethods()))
                .filter(ApiSignatures::isExported)
                .forEach(member -> lines.add(member.toGenericString().replace(type.getName() + ".", "")));
        Stream.of(type.getDeclaredFields())
                .filter(ApiSignatures::isExported)
                .forEach(field -> lines.add(field.toGenericString().replace(type.getName() + ".", "")));
        return lines;
    }

    /**
     * Returns one line for each set that cannot grow without breaking applications: the cases of an exhaustive switch, and
     * the methods that an implementation must have. An addition then changes a line instead of adding one.
     */
    private static List<String> closedSets(Class<?> type) {
        if (type.isEnum()) {
            return line(
                    "cases",
                    Stream.of(type.getFields()).filter(Field::isEnumConstant).map(Field::getName));
        }
        if (!Modifier.isAbstract(type.getModifiers())) {
            return List.of();
        }
        if (type.isSealed()) {
            // A switch cannot name a hidden subclass, so it has a case for the sealed type itself.
            List<Class<?>> cases = List.of(type.getPermittedSubclasses());
            return cases.stream().allMatch(ApiSignatures::isExported)
                    ? line("cases", cases.stream().map(Class::getName))
                    : List.of();
        }
        return line(
                "abstract methods",
                Stream.of(type.getMethods())
                        .filter(method -> Modifier.isAbstract(method.getModifiers()))
                        .map(Method::getName));
    }

    private static List<String> line(String label, Stream<String> members) {
        return List.of(label + " " + members.sorted().toList());
    }

    private static boolean isExported(Class<?> type) {
        return Modifier.isPublic(type.getModifiers())
                && (type.getEnclosingClass() == null || isExported(type.getEnclosingClass()));
    }

    private static boolean isExported(Member member) {
        return !member.isSynthetic()
                && (Modifier.isPublic(member.getModifiers()) || Modifier.isProtected(member.getModifiers()));
    }
}
