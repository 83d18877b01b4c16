package io.massifdb.distribution;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import com.google.common.io.Resources;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaFieldAccess;
import io.massifdb.execution.access.DataReads;
import io.massifdb.execution.access.DataWrites;
import io.massifdb.sqlengine.session.services.SqlServices;
import io.massifdb.txnlayer.IsolationLevel;
import io.massifdb.txnlayer.RowChecks;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Who may import whom, and who may touch which library.
class LayerTest {
  private static final String CYCLE_EXCEPTIONS = "packages-in-cycles.txt";

  /// The classes that build the parts of the SQL engine and hand each one what it needs.
  private static final Set<String> WIRING =
      Set.of(
          // These build a node, and report on its parts.
          "Node",
          "SqlPart",
          "HealthPart",
          "NodeGauges",
          "NodeSystemState",
          // These hand the services from a node to its sessions.
          "NodeProcess",
          "EmbeddedNode",
          "SqlServer",
          "SqlConnection",
          "ViewerSession",
          "ServerConnection",
          // These build a session.
          "Session",
          "SessionOpening",
          "SessionWiring",
          "SessionResources");

  static Set<String> modules() {
    return Arrows.modules();
  }

  @Test
  void everyClassBelongsToAModule() {
    Set<String> found = new TreeSet<>();
    ProductionClasses.all().forEach(type -> found.add(Arrows.moduleOf(type.getPackageName())));
    assertThat(found).isSubsetOf(Arrows.modules());
    assertThat(found).as("all modules were read").containsAll(Arrows.modules());
  }

  /// The launcher keeps the jars that `massif.tools` lists in this module's pom off the class path
  /// of nodes and of the operator's commands, although the compiler sees them.
  @Test
  void onlyToolsUseTheJarsOfTools() {
    String[] tools = {
      "io.massifdb.benchmarks..",
      "io.massifdb.distribution.append..",
      "io.massifdb.distribution.scaling..",
      "io.massifdb.fuzzer..",
      "io.massifdb.simulation..",
      "io.massifdb.sqllogictest..",
      "io.massifdb.testkit..",
      "com.zaxxer.hikari..",
      "io.trino.tpch..",
      "joptsimple..",
      "org.HdrHistogram..",
      "org.openjdk.jmh.."
    };
    noClasses()
        .that()
        .resideOutsideOfPackages(tools)
        .should()
        .dependOnClassesThat(resideIn(tools))
        .check(ProductionClasses.all());
  }

  @ParameterizedTest
  @MethodSource("modules")
  void moduleImportsOnlyAlongTheArrows(String module) {
    Set<String> allowed = Arrows.reachable(module);
    Map<String, String> wrong = new TreeMap<>();
    for (JavaClass type : ProductionClasses.all()) {
      if (Arrows.moduleOf(type.getPackageName()).equals(module)) {
        type.getDirectDependenciesFromSelf().stream()
            .filter(dependency -> isForbidden(dependency, allowed))
            .forEach(
                dependency -> wrong.put(type.getName(), dependency.getTargetClass().getName()));
      }
    }
    assertThat(wrong).as(module + " may import " + allowed).isEmpty();
  }

  private static boolean isForbidden(Dependency dependency, Set<String> allowed) {
    String target =
        Arrows.moduleOf(dependency.getTargetClass().getBaseComponentType().getPackageName());
    return !target.isEmpty() && !allowed.contains(target);
  }

  @Test
  void onlyListedPackagesLieInCycles() throws IOException {
    Set<String> inCycles = packagesInCycles();
    List<String> listed = cycleExceptions();
    assertThat(inCycles)
        .as("packages in cycles; remove the import that closes one")
        .isSubsetOf(listed);
    assertThat(listed)
        .as("delete packages in no cycle from " + CYCLE_EXCEPTIONS)
        .isSubsetOf(inCycles);
  }

  @Test
  void theListOfCyclesOnlyShrinks() throws IOException {
    assertThat(cycleExceptions())
        .doesNotHaveDuplicates()
        .isSubsetOf(
            "io.massifdb.sqlfrontend.bind.expression", "io.massifdb.sqlfrontend.bind.query");
  }

  private static List<String> cycleExceptions() throws IOException {
    return Resources.readLines(Resources.getResource(CYCLE_EXCEPTIONS), StandardCharsets.UTF_8)
        .stream()
        .filter(line -> !line.isBlank() && !line.startsWith("#"))
        .toList();
  }

  private static Set<String> packagesInCycles() {
    MutableGraph<String> imports = GraphBuilder.directed().build();
    for (JavaClass type : ProductionClasses.all()) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (!isGenerated(type)
            && !isGenerated(target)
            && target.getPackageName().startsWith("io.massifdb.")
            && !target.getPackageName().equals(type.getPackageName())) {
          imports.putEdge(type.getPackageName(), target.getPackageName());
        }
      }
    }
    assertThat(imports.nodes()).as("all packages were read").hasSizeGreaterThan(200);
    Set<String> inCycles = new TreeSet<>();
    for (String name : imports.nodes()) {
      if (Graphs.reachableNodes(imports, name).stream()
          .anyMatch(reached -> imports.hasEdgeConnecting(reached, name))) {
        inCycles.add(name);
      }
    }
    return inCycles;
  }

  /// A class that holds all services hides which of them it needs.
  @Test
  void onlyWiringNamesSqlServices() {
    Set<String> users = new TreeSet<>();
    ProductionClasses.all()
        .get(SqlServices.class)
        .getDirectDependenciesToSelf()
        .forEach(dependency -> users.add(topLevel(dependency.getOriginClass()).getSimpleName()));
    users.remove(SqlServices.class.getSimpleName());
    assertThat(users).as("pass the services that a class needs").isSubsetOf(WIRING);
  }

  /// A default would let an access that wraps another drop a call in silence (ADR 0180).
  @Test
  void operatorsSeeFewMethodsOfATransactionAndNoDefaults() {
    List<Method> methods =
        Stream.of(DataReads.class, RowChecks.class, DataWrites.class)
            .flatMap(part -> Stream.of(part.getMethods()))
            .toList();
    assertThat(methods).hasSizeLessThanOrEqualTo(20).noneMatch(Method::isDefault);
    assertThat(DataWrites.Buffer.class.getMethods())
        .hasSizeLessThanOrEqualTo(6)
        .noneMatch(Method::isDefault);
  }

  @Test
  void theCoordinatorAsksItsPolicyAndNotForTheIsolationLevel() {
    assertThat(
            ProductionClasses.all().get(IsolationLevel.class).getFieldAccessesToSelf().stream()
                .map(access -> topLevel(access.getOriginOwner()))
                .filter(type -> type.getPackageName().equals("io.massifdb.txnlayer.coordinator"))
                .map(JavaClass::getSimpleName))
        .as("the second only begins read-only transactions")
        .containsOnly("IsolationPolicy", "BufferedTransaction");
  }

  /// The rules for a piece of a transaction's state stay in the class that owns it (ADRs 0145 and
  /// 0146).
  @Test
  void onlyItsOwnerWritesAFieldOfATransaction() {
    Set<String> packages =
        Set.of(
            "io.massifdb.txnlayer.coordinator",
            "io.massifdb.txnlayer.footprint",
            "io.massifdb.sqlengine.transaction");
    List<JavaFieldAccess> writes =
        ProductionClasses.all().stream()
            .flatMap(type -> type.getFieldAccessesFromSelf().stream())
            .filter(access -> access.getAccessType() == JavaFieldAccess.AccessType.SET)
            .filter(access -> packages.contains(access.getTargetOwner().getPackageName()))
            .toList();
    assertThat(writes).as("the packages were read").hasSizeGreaterThan(100);
    assertThat(
            writes.stream()
                .filter(it -> !topLevel(it.getOriginOwner()).equals(topLevel(it.getTargetOwner())))
                .map(JavaFieldAccess::getDescription))
        .as("give the owner a method that makes this change")
        .isEmpty();
  }

  @Test
  void onlyCodecsTouchGeneratedMessages() {
    Set<String> wrong = new TreeSet<>();
    for (JavaClass type : ProductionClasses.all()) {
      if (!isGenerated(type) && !topLevel(type).getSimpleName().endsWith("Codec")) {
        type.getDirectDependenciesFromSelf().stream()
            .map(dependency -> dependency.getTargetClass().getBaseComponentType())
            .filter(LayerTest::isGenerated)
            .forEach(target -> wrong.add(type.getName() + " -> " + target.getName()));
      }
    }
    assertThat(wrong).isEmpty();
  }

  /// Generated messages and what generated messages are made of.
  private static boolean isGenerated(JavaClass type) {
    String name = type.getPackageName();
    return name.startsWith("com.google.protobuf")
        || (name.startsWith("io.massifdb.") && (name.endsWith(".proto") || name.endsWith(".v1")));
  }

  /// Matches the patterns once for each package, and not for each of its many dependencies.
  private static DescribedPredicate<JavaClass> resideIn(String... patterns) {
    DescribedPredicate<JavaClass> matches = JavaClass.Predicates.resideInAnyPackage(patterns);
    Map<String, Boolean> byPackage = new HashMap<>();
    return DescribedPredicate.describe(
        matches.getDescription(),
        type -> byPackage.computeIfAbsent(type.getPackageName(), _ -> matches.test(type)));
  }

  private static JavaClass topLevel(JavaClass type) {
    JavaClass top = type;
    while (top.getEnclosingClass().isPresent()) {
      top = top.getEnclosingClass().get();
    }
    return top;
  }

  @Test
  void theLayersOfTheSqlEnginePointOneWay() {
    List<String> layers = List.of("state", "transaction", "execution", "statement", "session");
    for (int i = 1; i < layers.size(); i++) {
      noClasses()
          .that()
          .resideInAnyPackage(
              layers.subList(0, i).stream()
                  .map(layer -> "io.massifdb.sqlengine." + layer + "..")
                  .toArray(String[]::new))
          .should()
          .dependOnClassesThat(resideIn("io.massifdb.sqlengine." + layers.get(i) + ".."))
          .check(ProductionClasses.all());
    }
  }

  @Test
  void librariesStayInTheirLayers() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            "io.massifdb.sqlfrontend..",
            "io.massifdb.systemcatalog.dependency..",
            "io.massifdb.planner..",
            "io.massifdb.ddl..",
            "io.massifdb.backup..",
            "io.massifdb.sqlengine..")
        .should()
        .dependOnClassesThat(resideIn("org.apache.calcite.."))
        .check(ProductionClasses.all());
    noClasses()
        .that()
        .resideOutsideOfPackages("io.massifdb.server..", "io.massifdb.cluster.rpc..")
        .should()
        .dependOnClassesThat(resideIn("io.netty.."))
        .check(ProductionClasses.all());
    noClasses()
        .that()
        .resideOutsideOfPackages("io.massifdb.rangestore.engine..", "io.massifdb.benchmarks..")
        .should()
        .dependOnClassesThat(resideIn("org.rocksdb.."))
        .check(ProductionClasses.all());
    noClasses()
        .that()
        .haveNameNotMatching("io.massifdb.server.trace.OtlpTracer.*")
        .should()
        .dependOnClassesThat(resideIn("io.opentelemetry.."))
        .check(ProductionClasses.all());
    noClasses()
        .that()
        .haveNameNotMatching("io.massifdb.server.seam.archive.S3(Clients|Destination|Failures).*")
        .should()
        .dependOnClassesThat(resideIn("software.amazon.."))
        .check(ProductionClasses.all());
  }

  @Test
  void plansThatLeaveThePlannerKnowNoCalcite() {
    noClasses()
        .that()
        .resideInAPackage("io.massifdb.planner.plan..")
        .or()
        .resideInAPackage("io.massifdb.execution..")
        .should()
        .dependOnClassesThat(resideIn("org.apache.calcite.."))
        .check(ProductionClasses.all());
  }

  @Test
  void consensusAndDriverNeedTheirTwoLibrariesAtMost() {
    noClasses()
        .that()
        .resideInAPackage("io.massifdb.raft..")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages("io.massifdb.raft..", "java..", "org.jspecify..")
        .check(ProductionClasses.all());
    noClasses()
        .that()
        .resideInAPackage("io.massifdb.jdbc..")
        .and()
        .resideOutsideOfPackage("io.massifdb.jdbc.spring")
        .should()
        .dependOnClassesThat()
        .resideOutsideOfPackages(
            "io.massifdb.jdbc..", "java..", "javax..", "org.jspecify..", "org.postgresql..")
        .check(ProductionClasses.all());
  }
}
