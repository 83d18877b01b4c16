package io.massifdb.junit;

import io.massifdb.embedded.EmbeddedDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;

/// Implements [MassifTest].
final class MassifExtension
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, ParameterResolver {
  private static final Namespace NAMESPACE = Namespace.create(MassifExtension.class);

  /// JUnit closes it with its store: by the first interface up to 5.12, then by the second.
  @SuppressWarnings("deprecation")
  private record Owned(AutoCloseable resource)
      implements ExtensionContext.Store.CloseableResource, AutoCloseable {
    @Override
    public void close() throws Exception {
      resource.close();
    }
  }

  /// Early, so that an application that the class starts finds the cluster at its full size.
  @Override
  public void beforeAll(ExtensionContext context) {
    database(context);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws Exception {
    EmbeddedDatabase database = database(context);
    MassifTest settings = settings(context);
    if (settings.migrations().length + settings.migrators().length == 0) {
      database.reset();
    } else {
      resetToMigrated(database, settings, context.getRoot().getStore(NAMESPACE));
    }
    for (String script : settings.init()) {
      database.runScript(script);
    }
  }

  /// A cluster keeps one template, so the migrations run again after a class with other ones.
  ///
  /// @param store says for each cluster which migrations have made its template
  private static void resetToMigrated(
      EmbeddedDatabase database, MassifTest settings, ExtensionContext.Store store)
      throws Exception {
    List<?> wanted = List.of(List.of(settings.migrations()), List.of(settings.migrators()));
    if (wanted.equals(store.get(database)) && database.resetToTemplate()) {
      return;
    }
    store.remove(database);
    database.reset();
    for (String script : settings.migrations()) {
      database.runScript(script);
    }
    for (Class<? extends Migrator> migrator : settings.migrators()) {
      ReflectionSupport.newInstance(migrator).migrate(database.dataSource());
    }
    database.saveTemplate();
    store.put(database, wanted);
    // The first test gets a clone too, so that no test depends on being the first.
    database.resetToTemplate();
  }

  @Override
  public void afterEach(ExtensionContext context) {
    database(context).heal();
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    return (type == EmbeddedDatabase.class || type == DataSource.class || type == Connection.class)
        && !isAutowired(parameter);
  }

  /// Spring resolves those, and JUnit refuses a parameter that two extensions claim.
  private static boolean isAutowired(ParameterContext parameter) {
    return Stream.of(
            parameter.getParameter().getAnnotations(),
            parameter.getDeclaringExecutable().getAnnotations())
        .flatMap(Stream::of)
        .anyMatch(it -> it.annotationType().getName().startsWith("org.springframework.beans."));
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    EmbeddedDatabase database = database(context);
    Class<?> type = parameter.getParameter().getType();
    if (type == EmbeddedDatabase.class) {
      return database;
    }
    if (type == DataSource.class) {
      return database.dataSource();
    }
    try {
      Connection connection = database.connect();
      context.getStore(NAMESPACE).put(new Object(), new Owned(connection));
      return connection;
    } catch (SQLException e) {
      throw new ParameterResolutionException(String.valueOf(e.getMessage()), e);
    }
  }

  private static EmbeddedDatabase database(ExtensionContext context) {
    MassifTest settings = settings(context);
    String name = settings.name().isEmpty() ? "junit-" + settings.nodes() : settings.name();
    String url =
        "jdbc:massif:embedded:mem:%s?nodes=%d"
            .formatted(URLEncoder.encode(name, StandardCharsets.UTF_8), settings.nodes());
    Owned shared =
        context
            .getRoot()
            .getStore(NAMESPACE)
            .getOrComputeIfAbsent(url, MassifExtension::open, Owned.class);
    return (EmbeddedDatabase) Objects.requireNonNull(shared).resource();
  }

  private static Owned open(String url) {
    try {
      return new Owned(EmbeddedDatabase.open(url));
    } catch (SQLException e) {
      throw new ExtensionConfigurationException(String.valueOf(e.getMessage()), e);
    }
  }

  /// A nested class has the annotation of the nearest class around it.
  private static MassifTest settings(ExtensionContext context) {
    return AnnotationSupport.findAnnotation(context.getTestClass(), MassifTest.class)
        .orElseGet(() -> settings(context.getParent().orElseThrow()));
  }
}
