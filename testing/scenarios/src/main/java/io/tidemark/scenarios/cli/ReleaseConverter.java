package io.tidemark.scenarios.cli;

import io.tidemark.scenarios.rocketmq.Distribution;
import java.util.List;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of {@code --rocketmq}: a version, or its beginning. */
final class ReleaseConverter implements ITypeConverter<Distribution> {

    private static final List<Distribution> RELEASES =
            List.of(Distribution.V4_9, Distribution.V5_1, Distribution.V5_3, Distribution.V5_5, Distribution.V5_5_1);

    @Override
    public Distribution convert(String version) {
        return RELEASES.stream()
                .filter(candidate -> (candidate.version() + ".").startsWith(version + "."))
                .findFirst()
                .orElseThrow(() -> new TypeConversionException("'" + version + "', expected one of "
                        + RELEASES.stream().map(Distribution::version).toList()));
    }
}
