package io.tidemark.server;

import static com.tngtech.archunit.base.DescribedPredicate.alwaysTrue;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.tidemark.server.remoting.ClientLimit;
import io.tidemark.server.remoting.RateLimitedLog;
import io.tidemark.server.remoting.RequestObserver;

/** The direction of the arrows in ARCHITECTURE.md, which Maven's transitive scopes would not hold. */
@AnalyzeClasses(packages = "io.tidemark", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    /** Published types that must stay in {@code server.remoting}, although lower layers use them. */
    private static final DescribedPredicate<JavaClass> SHARED_BY_REMOTING =
            belongToAnyOf(ClientLimit.class, RateLimitedLog.class, RequestObserver.class);

    private static final String RAFT_ENTRY_POINTS =
            "io\\.tidemark\\.raft\\.(ReplicatedOffsetStore|StoreAssembly|BackupBootstrap|SurvivorBootstrap)(\\$.*)?";

    @ArchTest
    static final ArchRule coreIsPure = classes()
            .that()
            .resideInAnyPackage("io.tidemark.core..", "io.tidemark.table..", "io.tidemark.advice..")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.tidemark.core..",
                    "io.tidemark.table..",
                    "io.tidemark.advice..",
                    "java..",
                    "javax.crypto..",
                    "javax.security..",
                    "com.fasterxml.jackson..",
                    "org.jspecify..");

    @ArchTest
    static final ArchRule coreStartsNoThreadAndReadsNoClock = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.core..", "io.tidemark.table..", "io.tidemark.advice..")
            .and()
            .doNotHaveSimpleName("SlotHash")
            .should()
            .dependOnClassesThat()
            .belongToAnyOf(
                    Thread.class,
                    java.util.Random.class,
                    java.security.SecureRandom.class,
                    java.time.Clock.class,
                    java.util.Timer.class)
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime");

    @ArchTest
    static final ArchRule onlySnapshotsCertificatesAndAccountsTouchFiles = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.core..", "io.tidemark.table..", "io.tidemark.advice..")
            .and()
            .resideOutsideOfPackages(
                    "io.tidemark.table.snapshot..",
                    "io.tidemark.core.tls..",
                    "io.tidemark.core.access..",
                    "io.tidemark.core.file..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("java.nio.file..", "java.nio.channels..", "java.net..");

    @ArchTest
    static final ArchRule protocolDoesNotKnowTheTable = noClasses()
            .that()
            .resideInAPackage("io.tidemark.core.protocol..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.tidemark.core.offset..", "io.tidemark.table..");

    @ArchTest
    static final ArchRule tableDoesNotKnowTheProtocol = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.core.offset..", "io.tidemark.table..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.tidemark.core.protocol..");

    @ArchTest
    static final ArchRule onlyRaftKnowsJRaft = noClasses()
            .that()
            .resideOutsideOfPackage("io.tidemark.raft..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("com.alipay..", "com.caucho..");

    @ArchTest
    static final ArchRule onlyRaftAndTheHistoryKnowRocksDb = noClasses()
            .that()
            .resideOutsideOfPackages("io.tidemark.raft..", "io.tidemark.history.store")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.rocksdb..");

    @ArchTest
    static final ArchRule onlyConnectionsKnowNetty = noClasses()
            .that()
            .resideOutsideOfPackages("io.tidemark.server..", "io.tidemark.client..")
            .and()
            .haveNameNotMatching(
                    "io\\.tidemark\\.raft\\.rpc\\.Peer(Admission|Calls|ConnectionLimit|Connector|FrameCheck|ProtocolGate|Server|Tls)(\\$.*)?")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule onlyMetricsKnowMicrometer = noClasses()
            .that()
            .resideOutsideOfPackage("io.tidemark.server.metrics..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.micrometer..");

    @ArchTest
    static final ArchRule raftKnowsNeitherServerNorClient = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.raft..", "io.tidemark.history..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.tidemark.server..", "io.tidemark.client..", "io.tidemark.core.protocol..");

    @ArchTest
    static final ArchRule serverAndClientDoNotKnowEachOther = noClasses()
            .that()
            .resideInAPackage("io.tidemark.server..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.tidemark.client..", "io.tidemark.cli..");

    @ArchTest
    static final ArchRule clientDependsOnlyOnCore = noClasses()
            .that()
            .resideInAPackage("io.tidemark.client..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.tidemark.server..",
                    "io.tidemark.raft..",
                    "io.tidemark.cli..",
                    "picocli..",
                    "com.fasterxml.jackson.dataformat..");

    @ArchTest
    static final ArchRule cliKnowsNoNode = noClasses()
            .that()
            .resideInAPackage("io.tidemark.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.tidemark.server..", "io.tidemark.raft..");

    @ArchTest
    static final ArchRule packagesOfCliHaveNoCycles =
            slices().matching("io.tidemark.cli.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule raftApiDoesNotKnowItsImplementation = noClasses()
            .that()
            .resideInAPackage("io.tidemark.raft")
            .and()
            .haveNameNotMatching(RAFT_ENTRY_POINTS)
            .should()
            .dependOnClassesThat(
                    resideInAPackage("io.tidemark.raft.*..").and(not(resideInAPackage("io.tidemark.raft.start"))));

    @ArchTest
    static final ArchRule raftInternalsDoNotKnowTheirAssembly = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.raft.*..", "io.tidemark.history..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(RAFT_ENTRY_POINTS);

    @ArchTest
    static final ArchRule serverAndHistoryUseOnlyTheApiOfRaft = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.server..", "io.tidemark.history..")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "io\\.tidemark\\.raft\\.(admin|apply|cluster|forward|node|read|recovery|rpc|snapshot|write)\\..*");

    @ArchTest
    static final ArchRule onlyTheFactoryKnowsTheStoreOfTheHistory = noClasses()
            .that()
            .resideOutsideOfPackage("io.tidemark.history.store")
            .and()
            .doNotBelongToAnyOf(ReplicatedStoreFactory.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.tidemark.history.store");

    @ArchTest
    static final ArchRule threadsAreCreatedInOnePlace = noClasses()
            .that()
            .resideInAnyPackage("io.tidemark.raft..", "io.tidemark.history..", "io.tidemark.server..")
            .and()
            .resideOutsideOfPackage("io.tidemark.raft.thread")
            .should()
            .callConstructorWhere(target(owner(assignableTo(Thread.class))));

    @ArchTest
    static final ArchRule packagesOfRaftHaveNoCycles =
            slices().matching("io.tidemark.raft.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule requestsPassThroughTheLayersInOneDirection = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .layer("remoting")
            .definedBy(resideInAPackage("io.tidemark.server.remoting").and(not(SHARED_BY_REMOTING)))
            .layer("routing")
            .definedBy("io.tidemark.server.routing")
            .layer("handler")
            .definedBy("io.tidemark.server.handler..")
            .layer("guard")
            .definedBy("io.tidemark.server.guard")
            .layer("scan")
            .definedBy("io.tidemark.server.scan")
            .layer("limit")
            .definedBy("io.tidemark.server.limit")
            .layer("request")
            .definedBy("io.tidemark.server.request")
            .whereLayer("routing")
            .mayOnlyAccessLayers("handler", "guard", "scan", "request")
            .whereLayer("handler")
            .mayOnlyAccessLayers("guard", "scan", "request")
            .whereLayer("guard")
            .mayOnlyAccessLayers("scan", "request")
            .whereLayer("scan")
            .mayOnlyAccessLayers("request")
            .whereLayer("limit")
            .mayOnlyAccessLayers("request")
            .whereLayer("request")
            .mayNotAccessAnyLayer();

    @ArchTest
    static final ArchRule handlersDoNotKnowEachOther =
            slices().matching("io.tidemark.server.handler.(*)").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule packagesOfServerHaveNoCycles = slices().matching("io.tidemark.server.(*)..")
            .should()
            .beFreeOfCycles()
            .ignoreDependency(alwaysTrue(), SHARED_BY_REMOTING);

    @ArchTest
    static final ArchRule packagesOfCoreHaveNoCycles =
            slices().matching("io.tidemark.[core|table|advice].(*)..").should().beFreeOfCycles();
}
