package io.tidemark.broker.simulation;

import io.tidemark.broker.sync.port.Broker;
import io.tidemark.broker.sync.port.BrokerOffsets;
import io.tidemark.broker.sync.port.Catalog;
import io.tidemark.broker.sync.port.Consumers;
import io.tidemark.broker.sync.port.DelayLevels;
import io.tidemark.broker.sync.port.JournalFile;
import io.tidemark.broker.sync.port.MessageLog;
import io.tidemark.broker.sync.port.OwnService;
import io.tidemark.broker.sync.port.SavedFile;
import io.tidemark.broker.sync.port.StoreFiles;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Makes one method of the plug-in's ports throw, as RocketMQ's code behind it can. */
final class BrokerFault {
    /** How long a {@link Span#SPELL} lasts. The plug-in retries a failed step several times meanwhile. */
    static final int SPELL_MILLIS = 17_000;

    private static final List<Class<?>> PORTS = List.of(
            Broker.class,
            BrokerOffsets.class,
            Catalog.class,
            Consumers.class,
            DelayLevels.class,
            JournalFile.class,
            MessageLog.class,
            OwnService.class,
            SavedFile.class,
            StoreFiles.class);

    /** The methods that can call into RocketMQ, like {@code Consumers.assign}. The others only return a port. */
    static final List<String> METHODS = methods(method -> !PORTS.contains(method.getReturnType()));

    /** Those that are called for one row or topic. */
    static final List<String> ROW_METHODS =
            methods(method -> List.of(method.getParameterTypes()).contains(String.class));

    /**
     * Whether a method that throws has had its effect, where that is not drawn. A request that has been written to its connection cannot
     * throw any more. The plug-in does not repair a half done hold or release of delayed messages, because a second release would deliver
     * each of them twice.
     */
    private static final Map<String, Boolean> FIXED_EFFECTS =
            Map.of("Consumers.sendReset", false, "DelayLevels.hold", false, "DelayLevels.release", true);

    /** Which calls throw, from the first on. */
    enum Span {
        ONCE,
        /** Four calls in a row. */
        BURST,
        SPELL,
        /** Each call that names the victim's row or topic, for good. */
        ROW,
        /** The same, unless the call names only other queues. */
        QUEUE
    }

    /**
     * @param skipped the number of calls that succeed before the first that throws
     * @param isAfterEffect whether a call does its work before it throws
     */
    record Plan(String method, Span span, int skipped, boolean isAfterEffect, Position victim) {
        boolean isPermanent() {
            return span == Span.ROW || span == Span.QUEUE;
        }
    }

    /** The exception of a call. */
    static final class Thrown extends RuntimeException {
        private static final long serialVersionUID = 1;

        Thrown(String method) {
            super(method, null, true, false);
        }
    }

    int thrown;

    private final Plan plan;
    private final LongSupplier millis;
    private final IdentityHashMap<Object, Object> proxies = new IdentityHashMap<>();
    private boolean isArmed;
    private int calls;
    private long firstMillis;

    BrokerFault(Plan plan, LongSupplier millis) {
        this.plan = plan;
        this.millis = millis;
    }

    private static List<String> methods(Predicate<Method> isSelected) {
        return PORTS.stream()
                .flatMap(port -> Arrays.stream(port.getDeclaredMethods()))
                .filter(method -> !method.isSynthetic() && isSelected.test(method))
                .map(BrokerFault::name)
                .sorted()
                .toList();
    }

    private static String name(Method method) {
        return method.getDeclaringClass().getSimpleName() + "." + method.getName();
    }

    /** Runs the plug-in's part of a hook, whose exception the broker's adapter catches. Returns whether it has completed. */
    static boolean survives(Runnable hook) {
        try {
            hook.run();
            return true;
        } catch (Thrown e) {
            return false;
        }
    }

    void arm() {
        isArmed = true;
    }

    /** Ends a fault that is not permanent, also one that has not begun. */
    void heal() {
        isArmed = plan.isPermanent();
    }

    /** Returns a port whose calls can throw, as can those of the ports that it returns. */
    <T> T wrap(Class<T> port, Object real) {
        Object proxy = Proxy.newProxyInstance(
                port.getClassLoader(),
                new Class<?>[] {port},
                (self, method, arguments) -> call(real, method, arguments));
        return port.cast(proxy);
    }

    private @Nullable Object call(Object real, Method method, Object @Nullable [] arguments) throws Throwable {
        boolean fails = isArmed && name(method).equals(plan.method) && fails(arguments);
        if (fails && !FIXED_EFFECTS.getOrDefault(plan.method, plan.isAfterEffect)) {
            throw new Thrown(plan.method);
        }
        Object result;
        try {
            result = method.invoke(real, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
        if (fails) {
            throw new Thrown(plan.method);
        }
        if (method.getName().equals("ownServices")) {
            return ((List<?>) result)
                    .stream()
                            .map(service -> proxies.computeIfAbsent(service, same -> wrap(OwnService.class, service)))
                            .toList();
        }
        return PORTS.contains(method.getReturnType()) ? wrap(method.getReturnType(), result) : result;
    }

    private boolean fails(Object @Nullable [] arguments) {
        boolean fails = plan.isPermanent()
                ? arguments != null && namesVictim(Arrays.asList(arguments))
                : calls++ >= plan.skipped && lasts();
        firstMillis = thrown == 0 ? millis.getAsLong() : firstMillis;
        thrown += fails ? 1 : 0;
        return fails;
    }

    private boolean lasts() {
        return thrown == 0
                || (plan.span == Span.BURST && thrown < 4)
                || (plan.span == Span.SPELL && millis.getAsLong() - firstMillis < SPELL_MILLIS);
    }

    private boolean namesVictim(List<Object> arguments) {
        Position victim = plan.victim;
        boolean namesOtherQueues = arguments.stream()
                .anyMatch(argument -> (argument instanceof Integer id && id != victim.queueId())
                        || (argument instanceof Map<?, ?> offsets && !offsets.containsKey(victim.queueId())));
        return (arguments.contains(victim.row()) || arguments.contains(victim.topic()))
                && !(plan.span == Span.QUEUE && namesOtherQueues);
    }
}
