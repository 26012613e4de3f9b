package io.tidemark.failover.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.tidemark.failover.run.Fault;
import java.lang.reflect.Method;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class MixedFaultsTest {

    @Test
    void eachMixedFaultIsInTheCatalogOnceAndNeedsNoClusterSetup() {
        assertThat(MixedFaults.others())
                .extracting(Fault::id)
                .doesNotHaveDuplicates()
                .isSubsetOf(FaultCatalog.all().stream().map(Fault::id).toList());
        assertThat(MixedFaults.others()).noneMatch(MixedFaultsTest::setsUpItsCluster);
    }

    private static boolean setsUpItsCluster(Fault fault) {
        return Arrays.stream(fault.getClass().getDeclaredMethods())
                .map(Method::getName)
                .anyMatch("prepare"::equals);
    }
}
