package io.massifdb.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/// Gives each test of a class a healthy embedded cluster with a clean database.
///
/// ```
/// @MassifTest(init = "classpath:schema.sql")
/// class OrdersTest {
///   @Test
///   void survivesTheLossOfANode(EmbeddedDatabase db, Connection connection) throws SQLException {
///     db.kill(db.nodeOf(connection));
///     ...
///   }
/// }
/// ```
///
/// Tests, constructors and lifecycle methods may take an [io.massifdb.embedded.EmbeddedDatabase], a
/// [javax.sql.DataSource] or a [java.sql.Connection], which the extension closes.
///
/// A cluster starts once, and serves all classes that ask for the same [#name] and [#nodes]. Before
/// each test it is [reset][io.massifdb.embedded.EmbeddedDatabase#reset], to a clone if there are
/// [#migrations], and after each its faults are healed. With JUnit's parallel execution, classes
/// with this annotation still run one after the other.
@Documented
@Inherited
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
@ExtendWith(MassifExtension.class)
@ResourceLock("io.massifdb.junit")
public @interface MassifTest {
  /// The size of the cluster, 1 to 9. Three nodes survive the loss of one.
  int nodes() default 3;

  /// SQL scripts that run once: files, or `classpath:NAME`. Each test gets a clone of the database
  /// that they leave, and the roles that they create.
  String[] migrations() default {};

  /// Code that runs once, after the [#migrations] and like them.
  Class<? extends Migrator>[] migrators() default {};

  /// SQL scripts that run before each test: files, or `classpath:NAME`.
  String[] init() default {};

  /// Lets code that has its own configuration reach the cluster as `jdbc:massif:embedded:mem:NAME`.
  /// By default the extension chooses a name.
  String name() default "";
}
