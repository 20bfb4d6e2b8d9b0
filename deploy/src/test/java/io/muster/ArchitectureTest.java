package io.muster;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.conditions.ArchConditions;
import io.muster.codec.ValueCodec;
import io.muster.core.Copies;
import io.muster.core.DecisionClock;
import io.muster.core.DecisionContext;
import io.muster.rpc.transport.RpcLoop;
import java.util.Random;

/** Holds the arrows between the packages, and each foreign library to the one package that may know it. */
@AnalyzeClasses(packages = "io.muster", importOptions = ImportOption.DoNotIncludeTests.class)
final class ArchitectureTest {
    private static final String CORE = "io.muster.core..";
    private static final String STORAGE = "io.muster.storage..";
    private static final String RUNTIME = "io.muster.runtime..";
    private static final String CODEC = "io.muster.codec..";
    private static final String WIRE = "io.muster.wire..";
    private static final String RAFT = "io.muster.raft..";
    private static final String RPC = "io.muster.rpc..";
    private static final String SESSION = "io.muster.session..";
    private static final String NODE = "io.muster.node..";
    private static final String GATEWAY = "io.muster.gateway..";
    private static final String CLI = "io.muster.cli..";

    @ArchTest
    static final ArchRule records_haveAtMostEightComponents = classes()
            .that()
            .areRecords()
            .should(ArchConditions.have(DescribedPredicate.describe(
                    "at most eight components",
                    (JavaClass record) -> record.reflect().getRecordComponents().length <= 8)));

    @ArchTest
    static final ArchRule clientsKeys_areNeverProbedLinearly = noClasses()
            .that()
            .resideOutsideOfPackages("io.muster.cli.config", "io.muster.cli.quickstart", "io.muster.cli.server")
            .and()
            .doNotBelongToAnyOf(Copies.class)
            .should()
            .accessTargetWhere(
                    DescribedPredicate.describe(
                            "it copies into the JDK's immutable set or map",
                            (JavaAccess<?> access) -> access.getTarget()
                                    .getFullName()
                                    .matches(
                                            "java\\.util\\.((Set|Map)\\.copyOf|stream\\.Collectors\\.toUnmodifiable(Set|Map))\\(.*")))
            .because("they take quadratic time for numbered names; use Copies");

    @ArchTest
    static final ArchRule core_knowsJdkValuesOnly = classes()
            .that()
            .resideInAPackage(CORE)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    CORE,
                    "java.lang..",
                    "java.util",
                    "java.util.function",
                    "java.util.stream",
                    "java.util.regex",
                    "org.jspecify..",
                    "com.google.re2j");

    @ArchTest
    static final ArchRule decisions_readTheTimeFromTheirClock = noClasses()
            .that()
            .doNotBelongToAnyOf(DecisionClock.class)
            .should()
            .callMethod(DecisionContext.class, "nowMillis")
            .orShould()
            .callMethod(DecisionContext.class, "wallMillis")
            .because("the clock knows how long a reply can be reused");

    @ArchTest
    static final ArchRule core_itself_knowsNoneOfItsParts = noClasses()
            .that()
            .resideInAPackage("io.muster.core")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.muster.core.*");

    @ArchTest
    static final ArchRule whatGroupTypesShare_knowsNone = noClasses()
            .that()
            .resideInAPackage("io.muster.core.group")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.muster.core.consumer", "io.muster.core.streams", "io.muster.core.claim");

    @ArchTest
    static final ArchRule consumerGroups_knowNothingOfStreamsGroups = noClasses()
            .that()
            .resideInAPackage("io.muster.core.consumer")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.muster.core.streams");

    @ArchTest
    static final ArchRule streamsGroups_knowNothingOfConsumerGroups = noClasses()
            .that()
            .resideInAPackage("io.muster.core.streams")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.muster.core.consumer");

    @ArchTest
    static final ArchRule core_readsNoClockAndNoRandom = noClasses()
            .that()
            .resideInAPackage(CORE)
            .should()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(java.util.UUID.class, "randomUUID")
            .orShould()
            .dependOnClassesThat()
            .areAssignableTo(Random.class);

    @ArchTest
    static final ArchRule storage_knowsNothingElseOfMuster = noClasses()
            .that()
            .resideInAPackage(STORAGE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(CORE, RUNTIME, CODEC, WIRE, RAFT, SESSION, RPC, NODE, GATEWAY, CLI);

    @ArchTest
    static final ArchRule runtime_knowsTheCoreOnly = noClasses()
            .that()
            .resideInAPackage(RUNTIME)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORAGE, CODEC, WIRE, RAFT, SESSION, RPC, NODE, GATEWAY, CLI);

    @ArchTest
    static final ArchRule sessions_knowNoTransport = noClasses()
            .that()
            .resideInAPackage(SESSION)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORAGE, CODEC, WIRE, RAFT, RPC, NODE);

    @ArchTest
    static final ArchRule servers_areKnownToTheNodeAndTheCliOnly = noClasses()
            .that()
            .resideOutsideOfPackages("io.muster.rpc", NODE, CLI)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.muster.rpc");

    @ArchTest
    static final ArchRule formatOne_isKnownToDataFormatOnly = noClasses()
            .that()
            .resideOutsideOfPackage("io.muster.formatone")
            .and()
            .doNotHaveFullyQualifiedName("io.muster.node.DataFormat")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.muster.formatone");

    @ArchTest
    static final ArchRule wire_translatesOnly = noClasses()
            .that()
            .resideInAPackage(WIRE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(STORAGE, RAFT, "io.muster.rpc", NODE, GATEWAY, CLI);

    @ArchTest
    static final ArchRule stateMachine_doesNotKnowGatewayAndCli = noClasses()
            .that()
            .resideInAnyPackage(CORE, RUNTIME, CODEC, WIRE, RAFT, SESSION, RPC, NODE, STORAGE)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(GATEWAY, CLI);

    @ArchTest
    static final ArchRule servicesAndRaft_doNotKnowTheNode = noClasses()
            .that()
            .resideInAnyPackage(CODEC, WIRE, RAFT, RPC)
            .should()
            .dependOnClassesThat()
            .resideInAPackage(NODE);

    @ArchTest
    static final ArchRule gateway_reachesTheClusterByRpcOnly = noClasses()
            .that()
            .resideInAPackage(GATEWAY)
            .should()
            .dependOnClassesThat(resideInAnyPackage(STORAGE, RAFT, "io.muster.codec", NODE, CLI)
                    .and(not(type(ValueCodec.class))));

    @ArchTest
    static final ArchRule gatewayPackages_formNoCircle =
            slices().matching("io.muster.gateway.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule credentials_knowTheJdkOnly = classes()
            .that()
            .resideInAPackage("io.muster.security")
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage("io.muster.security", "java..", "javax..", "org.jspecify..", "org.slf4j..");

    @ArchTest
    static final ArchRule bouncyCastle_isKnownToTheAuthorityOnly = noClasses()
            .that()
            .doNotHaveSimpleName("CertificateAuthority")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.bouncycastle..")
            .because("it is not on a node's class path");

    @ArchTest
    static final ArchRule micrometer_isKnownWhereMetersAreDeclaredOnly = noClasses()
            .that()
            .resideOutsideOfPackages("io.muster.gateway.metrics", "io.muster.gateway.netty", "io.muster.cli.monitoring")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.micrometer..");

    @ArchTest
    static final ArchRule rocksDb_isKnownInStorageOnly = noClasses()
            .that()
            .resideOutsideOfPackage(STORAGE)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.rocksdb..");

    @ArchTest
    static final ArchRule ratis_isKnownInRaftOnly = noClasses()
            .that()
            .resideOutsideOfPackage(RAFT)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.ratis..");

    @ArchTest
    static final ArchRule netty_isKnownInItsPackagesOnly = noClasses()
            .that()
            .resideOutsideOfPackages("io.muster.gateway.netty..", "io.muster.gateway.upstream..")
            .and()
            .areNotAssignableTo(RpcLoop.class)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule grpc_isKnownAtItsEndsOnly = noClasses()
            .that()
            .resideOutsideOfPackages(RPC, "io.muster.gateway.coordinator..", CLI)
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.grpc..");

    @ArchTest
    static final ArchRule kafkaMessages_areKnownInTheGatewayAndQuickstartOnly = noClasses()
            .that()
            .resideOutsideOfPackages("io.muster.gateway..", "io.muster.cli.quickstart..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka..");
}
