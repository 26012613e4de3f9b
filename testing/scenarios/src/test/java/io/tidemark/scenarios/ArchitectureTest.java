package io.tidemark.scenarios;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.stream.Stream;

/** Keeps the tools apart from the cases. */
@AnalyzeClasses(packages = "io.tidemark.scenarios", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    private static final String[] TOOLS = Stream.of("rocketmq", "traffic", "fault", "run", "replicated", "safety")
            .map(name -> "io.tidemark.scenarios." + name)
            .toArray(String[]::new);

    /** Two lists of cases were released in packages of tools, and must keep their names. */
    @ArchTest
    static final ArchRule toolsKnowNoCases = noClasses()
            .that()
            .resideInAnyPackage(TOOLS)
            .and()
            .haveNameNotMatching(".*\\.(Safety|Replicated)Scenarios")
            .should()
            .dependOnClassesThat(resideInAPackage("io.tidemark.scenarios..").and(not(resideInAnyPackage(TOOLS))));
}
