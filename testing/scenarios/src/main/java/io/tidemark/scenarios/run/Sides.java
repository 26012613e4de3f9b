package io.tidemark.scenarios.run;

import java.util.function.Function;

/** One value from the stock side and one from the plug-in's side. */
public record Sides<T>(T stock, T plugin) {

    public <R> Sides<R> map(Function<T, R> function) {
        return new Sides<>(function.apply(stock), function.apply(plugin));
    }
}
