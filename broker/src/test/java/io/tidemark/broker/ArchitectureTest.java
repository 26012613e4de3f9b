package io.tidemark.broker;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaCall;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.properties.HasName;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.Map;

/** The jar runs on a stock broker's class path, on Java 8, and once per broker in a broker container. */
@AnalyzeClasses(packages = "io.tidemark.broker", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {
    private static final int JAVA_8 = 52;
    private static final int MAJOR_VERSION_INDEX = 6;

    /** RocketMQ's request processors take Netty's channel types. JSpecify's annotations are not needed at run time. */
    @ArchTest
    static final ArchRule usesOnlyTheJdkAndRocketMq = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.tidemark.broker..",
                    "java..",
                    "javax.crypto..",
                    "javax.net..",
                    "org.apache.rocketmq..",
                    "io.netty.channel..",
                    "io.netty.util..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule settingsAndWireWorkWithoutRocketMq = noClasses()
            .that()
            .resideInAnyPackage(
                    "io.tidemark.broker.installer",
                    "io.tidemark.broker.settings",
                    "io.tidemark.broker.wire",
                    "io.tidemark.broker.lag",
                    "io.tidemark.broker.survivor")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("org.apache.rocketmq..", "io.netty..");

    @ArchTest
    static final ArchRule staticFieldsAreFinal =
            fields().that().areStatic().should().beFinal();

    @ArchTest
    static final ArchRule staticFieldsHoldNoSharedState = noFields()
            .that()
            .areStatic()
            .should()
            .haveRawType(JavaClass.Predicates.resideInAnyPackage("java.util.concurrent..")
                    .or(JavaClass.Predicates.assignableTo(Thread.class))
                    .or(JavaClass.Predicates.assignableTo(Map.class)));

    @ArchTest
    static void allClassesAreJava8Bytecode(JavaClasses classes) throws IOException {
        assertThat(classes).isNotEmpty();
        for (JavaClass type : classes) {
            try (InputStream in =
                    type.getSource().orElseThrow().getUri().toURL().openStream()) {
                int version = ByteBuffer.wrap(in.readAllBytes()).getShort(MAJOR_VERSION_INDEX);
                assertThat(version).as(type.getName()).isEqualTo(JAVA_8);
            }
        }
    }

    @ArchTest
    static final ArchRule theAlgorithmsPackagesHaveNoCycles =
            slices().matching("io.tidemark.broker.sync.(*)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule theHostsPackagesHaveNoCycles =
            slices().matching("io.tidemark.broker.host.(*)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule onlyDeclaredMembersAreReachedByName = noClasses()
            .that()
            .resideOutsideOfPackage("..host.release")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(Field.class, Method.class);

    @ArchTest
    static final ArchRule oneClassWritesTheBrokersTable = noClasses()
            .that()
            .doNotHaveSimpleName("StockOffsetTable")
            .should()
            .callMethodWhere(JavaCall.Predicates.target(
                    HasName.Predicates.nameMatching("commitOffset|removeOffset|cloneOffset|cleanOffset.*")));
}
